package dev.vedette.process.log;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.lang.System.Logger.Level;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats log lines.
 *
 * @param style {@code log-format}: legacy, logfmt or json
 * @param timestamps {@code log-timestamp-format}: legacy, iso8601 or milliseconds
 */
record LogFormat(String style, String timestamps) {

    static final LogFormat LEGACY = new LogFormat("legacy", "legacy");

    /** Returns one line, with its line feed. {@code role} is the letter that the legacy format shows. */
    String line(long pid, char role, ZonedDateTime time, Level level, String message) {
        return switch (style) {
            case "json" ->
                "{\"pid\":" + pid + ",\"role\":\"" + roleName(role) + "\",\"timestamp\":\"" + timestamp(time)
                        + "\",\"level\":\"" + levelName(level) + "\",\"message\":" + quoted(message) + "}\n";
            case "logfmt" ->
                "pid=" + pid + " role=" + roleName(role) + " timestamp=\"" + timestamp(time) + "\" level="
                        + levelName(level) + " message=" + quoted(message) + "\n";
            default -> pid + ":" + role + " " + timestamp(time) + " " + sign(level) + " " + message + "\n";
        };
    }

    /** Returns whether each line is a record for a program to parse. */
    boolean isStructured() {
        return !style.equals("legacy");
    }

    private String timestamp(ZonedDateTime time) {
        return switch (timestamps) {
            case "milliseconds" -> Long.toString(time.toInstant().toEpochMilli());
            case "iso8601" ->
                DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxxx", Locale.ROOT)
                        .format(time);
            default -> legacyTimestamp(time);
        };
    }

    /** Avoids DateTimeFormatter, whose month names load locale data at startup. */
    private static String legacyTimestamp(ZonedDateTime time) {
        StringBuilder text = new StringBuilder(24);
        ServerLog.two(text, time.getDayOfMonth()).append(' ').append(ServerLog.MONTHS[time.getMonthValue() - 1]);
        text.append(' ').append(time.getYear()).append(' ');
        ServerLog.two(text, time.getHour()).append(':');
        ServerLog.two(text, time.getMinute()).append(':');
        int millis = time.getNano() / 1_000_000;
        ServerLog.two(text, time.getSecond()).append('.').append(millis / 100);
        return ServerLog.two(text, millis % 100).toString();
    }

    private static String quoted(String message) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(message)) + '"';
    }

    private static String roleName(char role) {
        return switch (role) {
            case 'S' -> "replica";
            case 'X' -> "sentinel";
            default -> "primary";
        };
    }

    private static String levelName(Level level) {
        return switch (sign(level)) {
            case '.' -> "debug";
            case '-' -> "verbose";
            case '*' -> "notice";
            default -> "warning";
        };
    }

    private static char sign(Level level) {
        return switch (level) {
            case ALL, TRACE -> '.';
            case DEBUG -> '-';
            case INFO -> '*';
            case WARNING, ERROR, OFF -> '#';
        };
    }
}
