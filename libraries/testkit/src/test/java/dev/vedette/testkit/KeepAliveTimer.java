package dev.vedette.testkit;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the TCP keepalive timer of another program's socket from Linux's {@code /proc}. */
public final class KeepAliveTimer {

    private static final int TICKS_PER_SECOND = 100;

    private KeepAliveTimer() {}

    /** Waits until the other end of a new loopback connection will send its first probe in about that many seconds, or never for 0. */
    public static void awaitAtPeerOf(Socket socket, int seconds) {
        Eventually.match(
                "the time until the keepalive probe of " + socket + " is about " + seconds + " s",
                () -> secondsLeft(socket.getPort(), socket.getLocalPort()),
                left -> left >= seconds / 2 && left <= seconds);
    }

    /** Returns 0 without a timer, and -1 if the socket is missing or has another timer. */
    private static long secondsLeft(int localPort, int remotePort) throws IOException {
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            for (String line : Files.readAllLines(Path.of(table))) {
                String[] fields = line.strip().split(" +", -1);
                if (fields[1].endsWith(":%04X".formatted(localPort))
                        && fields[2].endsWith(":%04X".formatted(remotePort))
                        && fields[3].equals("01")) {
                    return fields[5].matches("0[02]:.*")
                            ? Long.parseLong(fields[5].substring(3), 16) / TICKS_PER_SECOND
                            : -1;
                }
            }
        }
        return -1;
    }
}
