package dev.vedette.launcher.log;

import dev.vedette.syntax.ByteText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ResourceBundle;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * The log of one node, in Redis's format: {@code pid:role dd Mon yyyy HH:MM:SS.mmm level message}. Writes to standard
 * output or appends to a file. The file is reopened for each line, so log rotation needs no signal.
 *
 * <p>Levels map to Redis's: TRACE is debug {@code .}, DEBUG is verbose {@code -}, INFO is notice {@code *}, and WARNING
 * and ERROR are warning {@code #}. The role is {@code C} during startup, then {@code M} for a master, {@code S} for a
 * replica, {@code X} for a sentinel or {@code W} for the web console.
 *
 * <p>Thread-safe. A line that cannot be written is dropped, because logging must not stop the node.
 */
public final class NodeLog implements System.Logger {

    static final String[] MONTHS = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

    private final String name;
    private final long pid = ProcessHandle.current().pid();
    private volatile Level threshold = Level.INFO;
    private volatile char role = 'C';
    private volatile @Nullable Path file;
    private volatile @Nullable Syslog syslog;
    private volatile boolean syslogMissed;

    /**
     * Creates a log that writes to standard output.
     *
     * @param node the suffix of the logger's name, {@code vedette.<node>}
     */
    public NodeLog(String node) {
        this.name = "vedette." + node;
    }

    /** Sets the log file. Null selects standard output. */
    public void writeTo(@Nullable Path logFile) {
        file = logFile;
    }

    /** Also sends lines to syslog. Null turns that off. */
    public void sendTo(@Nullable Syslog systemLog) {
        syslog = systemLog;
    }

    /** Sets the threshold from a value of the {@code loglevel} directive. */
    public void setLevel(String loglevel) {
        threshold = switch (loglevel) {
            case "debug" -> Level.TRACE;
            case "verbose" -> Level.DEBUG;
            case "notice" -> Level.INFO;
            default -> Level.WARNING;
        };
    }

    /** Sets the role letter after the process ID: {@code M}, {@code S}, {@code X}, {@code W} or {@code C}. */
    public void setRole(char letter) {
        role = letter;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level != Level.OFF && level.getSeverity() >= threshold.getSeverity();
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        if (!isLoggable(level)) {
            return;
        }
        line(level, String.valueOf(message));
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            line(level, cause.toString());
            for (StackTraceElement frame : cause.getStackTrace()) {
                line(level, "    at " + frame);
            }
        }
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String format,
            @Nullable Object @Nullable ... arguments) {
        if (isLoggable(level)) {
            boolean plain = arguments == null || arguments.length == 0 || format == null;
            line(level, plain ? String.valueOf(format) : MessageFormat.format(format, arguments));
        }
    }

    /** Writes text without a prefix, regardless of the log level. */
    public void raw(String text) {
        write(text);
    }

    private void line(Level level, String message) {
        // Not ZoneId, which loads its rules through a service lookup that opens every jar.
        Instant instant = Instant.now();
        int offsetMillis = TimeZone.getDefault().getOffset(instant.toEpochMilli());
        ZonedDateTime now = instant.atZone(ZoneOffset.ofTotalSeconds(offsetMillis / 1000));
        write(formatted(level, now, message));
        Syslog system = syslog;
        if (system != null && !system.send(level, now, message) && !syslogMissed) {
            syslogMissed = true;
            write(formatted(
                    Level.WARNING, now, "syslog-enabled is yes, but no syslog daemon accepts messages at /dev/log"));
        }
    }

    private String formatted(Level level, ZonedDateTime now, String message) {
        StringBuilder line = new StringBuilder(48 + message.length());
        line.append(pid).append(':').append(role).append(' ');
        two(line, now.getDayOfMonth())
                .append(' ')
                .append(MONTHS[now.getMonthValue() - 1])
                .append(' ');
        line.append(now.getYear()).append(' ');
        two(line, now.getHour()).append(':');
        two(line, now.getMinute()).append(':');
        two(line, now.getSecond()).append('.');
        int millis = now.getNano() / 1_000_000;
        line.append((char) ('0' + millis / 100));
        two(line, millis % 100).append(' ').append(sign(level)).append(' ');
        return line.append(message).append('\n').toString();
    }

    static StringBuilder two(StringBuilder line, int number) {
        return line.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }

    private static char sign(Level level) {
        return switch (level) {
            case ALL, TRACE -> '.';
            case DEBUG -> '-';
            case INFO -> '*';
            case WARNING, ERROR, OFF -> '#';
        };
    }

    private void write(String text) {
        // Names and paths hold raw bytes, one per char.
        byte[] bytes = ByteText.decode(text).getBytes(StandardCharsets.UTF_8);
        LogWriter.write(file, bytes);
    }
}
