package dev.vedette.console.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SocketOwnersTest {

    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0xC350);
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), 0x1F90);

    private static String word(int bigEndian) {
        return "%08X"
                .formatted(
                        ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? bigEndian : Integer.reverseBytes(bigEndian));
    }

    private static Optional<String> owner(String prefix, String clientsInode) {
        String client = prefix + word(0x7F000001) + ":C350";
        String server = prefix + word(0x7F000002) + ":1F90";
        String line =
                "  1: %s %s 01 00000000:00000000 00:00000000 00000000  %s        0 %s 1 0000000000000000 20 4 30 10 -1";
        return SocketOwners.owner(
                Stream.of(
                        "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode",
                        line.formatted(server, client, 0, 11),
                        line.formatted(prefix + word(0x7F000003) + ":C350", server, 0, 12),
                        line.formatted(client, server, 1000, clientsInode)),
                CLIENT,
                SERVER);
    }

    @Test
    void findsTheClientsEndInBothTables() {
        assertEquals(Optional.of("1000"), owner("", "13"));
        assertEquals(Optional.of("1000"), owner(word(0) + word(0) + word(0xFFFF), "13"));
    }

    @Test
    void aClosedSocketHasNoOwner() {
        assertEquals(Optional.empty(), owner("", "0"));
    }
}
