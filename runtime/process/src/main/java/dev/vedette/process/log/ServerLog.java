package dev.vedette.process.log;

import dev.vedette.config.AdjustableLog;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.TerminalText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ResourceBundle;
import java.util.TimeZone;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The log of one node, by default in Redis's format: {@code pid:role dd Mon yyyy HH:MM:SS.mmm level message}. Writes to standard
 * output or appends to a file. The file is reopened for each line, so log rotation needs no signal.
 *
 * <p>Levels map to Redis's: TRACE is debug {@code .}, DEBUG is verbose {@code -}, INFO is notice {@code *}, and WARNING
 * and ERROR are warning {@code #}. The role is {@code C} during startup, then {@code M} for a master, {@code S} for a
 * replica, {@code X} for a sentinel or {@code W} for the web console.
 *
 * <p>Thread-safe. A line that cannot be written is dropped, because logging must not stop the node.
 */
public final class ServerLog implements System.Logger, AdjustableLog {

    static final String[] MONTHS = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};

    private final String name;
    private final long pid = ProcessHandle.current().pid();
    private volatile Level threshold = Level.INFO;
    private volatile LogFormat format = LogFormat.LEGACY;
    private volatile char role = 'C';
    private volatile String prefix = "";
    private volatile @Nullable Path file;
    private volatile @Nullable Syslog syslog;
    private volatile boolean syslogMissed;

    /**
     * Creates a log that writes to standard output.
     *
     * @param node the suffix of the logger's name, {@code vedette.<node>}
     */
    public ServerLog(String node) {
        this.name = "vedette." + node;
    }

    /** Returns a log with the same destination and format, whose messages start with this label in brackets. */
    public ServerLog labelled(String label) {
        ServerLog part = new ServerLog(label);
        part.prefix = "[" + label + "] ";
        part.threshold = threshold;
        part.format = format;
        part.file = file;
        part.syslog = syslog;
        return part;
    }

    /** Sets the log file. Null selects standard output. */
    public void writeTo(@Nullable Path logFile) {
        file = logFile;
    }

    /** Returns the log file, or null for standard output. */
    public @Nullable Path file() {
        return file;
    }

    /** Also sends lines to syslog. Null turns that off. */
    public void sendTo(@Nullable Syslog systemLog) {
        syslog = systemLog;
    }

    /** Applies {@code loglevel}, {@code log-format} and {@code log-timestamp-format}, whose values {@code directives} returns. */
    public void configure(UnaryOperator<String> directives) {
        setLevel(directives.apply("loglevel"));
        format = new LogFormat(directives.apply("log-format"), directives.apply("log-timestamp-format"));
    }

    @Override
    public void setLevel(String loglevel) {
        threshold = switch (loglevel) {
            case "debug" -> Level.TRACE;
            case "verbose" -> Level.DEBUG;
            case "notice" -> Level.INFO;
            case "nothing" -> Level.OFF;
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

    /** Writes text without a prefix. Does nothing if the log is off, or if a program must be able to parse each line. */
    public void raw(String text) {
        if (threshold != Level.OFF && !format.isStructured()) {
            write(text);
        }
    }

    private void line(Level level, String text) {
        String message = prefix + text;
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
        return format.line(pid, role, now, level, message);
    }

    static StringBuilder two(StringBuilder line, int number) {
        return line.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }

    private void write(String text) {
        // Names and paths hold raw bytes, one per char.
        byte[] bytes = TerminalText.escape(ByteText.decode(text)).getBytes(StandardCharsets.UTF_8);
        LogWriter.write(file, bytes);
    }
}
