package dev.vedette.console.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the account behind a TCP connection from this host, in the kernel's socket tables. Works only on Linux. Methods block. */
final class SocketOwners {

    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int UID = 7;
    private static final int INODE = 9;

    private SocketOwners() {}

    /** Returns whether root or this process's account owns the client's socket. Returns false if that cannot be determined. */
    static boolean isOwnOrRoot(InetSocketAddress client, InetSocketAddress server) {
        try {
            String own = ownUid();
            for (Path table : TABLES) {
                try (Stream<String> lines = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
                    Optional<String> owner = owner(lines, client, server);
                    if (owner.isPresent()) {
                        return owner.get().equals("0") || owner.get().equals(own);
                    }
                }
            }
            return false;
        } catch (IOException | UncheckedIOException unknown) {
            return false;
        }
    }

    private static String ownUid() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith("Uid:"))
                .map(line -> line.split("\\s+", -1)[2])
                .findFirst()
                .orElse("");
    }

    /** Returns the user ID of the client's socket. One that its process has closed has no inode, and is listed as root's. */
    static Optional<String> owner(Stream<String> table, InetSocketAddress client, InetSocketAddress server) {
        return table.map(line -> line.strip().split("\\s+", -1))
                .filter(columns -> columns.length > INODE && !columns[INODE].equals("0"))
                .filter(columns -> matches(columns[LOCAL], client) && matches(columns[REMOTE], server))
                .map(columns -> columns[UID])
                .findFirst();
    }

    /** The kernel prints an address as 32-bit words in the machine's byte order, and then the port. */
    private static boolean matches(String column, InetSocketAddress address) {
        if (!column.endsWith(":" + HexFormat.of().withUpperCase().toHexDigits((short) address.getPort()))) {
            return false;
        }
        String words = column.substring(0, column.indexOf(':'));
        ByteBuffer bytes = ByteBuffer.allocate(words.length() / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < words.length(); i += 8) {
            bytes.putInt(HexFormat.fromHexDigits(words, i, i + 8));
        }
        try {
            return InetAddress.getByAddress(bytes.array()).equals(address.getAddress());
        } catch (UnknownHostException wrongLength) {
            return false;
        }
    }
}
