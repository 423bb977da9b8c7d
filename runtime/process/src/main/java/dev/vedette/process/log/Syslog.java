package dev.vedette.process.log;

import dev.vedette.process.system.UnixDatagram;
import dev.vedette.syntax.ByteText;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * Sends each log line as a datagram to syslogd or journald ({@code syslog-enabled}). Each send resolves the socket path
 * again, so a restarted daemon keeps receiving lines.
 */
public final class Syslog {

    private static final byte[] SOCKET = "/dev/log".getBytes(StandardCharsets.US_ASCII);
    private static final List<String> FACILITIES =
            List.of("local0", "local1", "local2", "local3", "local4", "local5", "local6", "local7");

    private static final int USER = 1;
    private static final int LOCAL0 = 16;

    private final byte[] socket;
    private final String ident;
    private final int facility;
    private final long pid = ProcessHandle.current().pid();

    /**
     * Creates a sender for /dev/log.
     *
     * @param ident {@code syslog-ident}: the program name in each line
     * @param facility {@code syslog-facility}: user, or local0 to local7
     */
    public Syslog(String ident, String facility) {
        this(SOCKET, ident, facility);
    }

    Syslog(byte[] socket, String ident, String facility) {
        this.socket = socket.clone();
        this.ident = ident;
        int local = FACILITIES.indexOf(facility);
        this.facility = local < 0 ? USER : LOCAL0 + local;
    }

    /** Sends a line without blocking. Returns false if it was not accepted. */
    boolean send(Level level, ZonedDateTime now, String message) {
        StringBuilder line = new StringBuilder(48 + ident.length() + message.length());
        line.append('<').append(facility * 8 + severity(level)).append('>');
        line.append(ServerLog.MONTHS[now.getMonthValue() - 1]).append(now.getDayOfMonth() < 10 ? "  " : " ");
        line.append(now.getDayOfMonth()).append(' ');
        ServerLog.two(line, now.getHour()).append(':');
        ServerLog.two(line, now.getMinute()).append(':');
        ServerLog.two(line, now.getSecond()).append(' ');
        line.append(ident).append('[').append(pid).append("]: ").append(message);
        return UnixDatagram.send(socket, ByteText.decode(line.toString()).getBytes(StandardCharsets.UTF_8), false);
    }

    private static int severity(Level level) {
        return switch (level) {
            case ALL, TRACE -> 7;
            case DEBUG -> 6;
            case INFO -> 5;
            case WARNING, ERROR, OFF -> 4;
        };
    }
}
