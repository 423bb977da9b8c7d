package dev.vedette.console.traffic;

import dev.vedette.syntax.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of MONITOR output, such as {@code 1700000000.123456 [0 127.0.0.1:50000] "GET" "key"}.
 *
 * @param millis the time on the node's clock
 * @param database the client's selected database
 * @param client the client's address, or {@code lua}
 * @param command the arguments, one byte per char; never empty
 */
record MonitorLine(long millis, long database, String client, List<String> command) {

    private static final Pattern HEAD =
            Pattern.compile("(\\d{1,12})\\.(\\d{3})\\d* \\[(\\d{1,10}) (.{0,200}?)] (?=\")");

    /** Parses a line; returns empty if it is not in MONITOR's format. */
    static Optional<MonitorLine> parse(String line) {
        Matcher head = HEAD.matcher(line);
        List<String> command = head.lookingAt() ? Words.split(line.substring(head.end())) : null;
        return command == null || command.isEmpty()
                ? Optional.empty()
                : Optional.of(new MonitorLine(
                        Long.parseLong(head.group(1) + head.group(2)),
                        Long.parseLong(head.group(3)),
                        head.group(4),
                        command));
    }
}
