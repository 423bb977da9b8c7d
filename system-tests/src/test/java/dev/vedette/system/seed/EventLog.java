package dev.vedette.system.seed;

import dev.vedette.testkit.Node;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a node's log incrementally. */
final class EventLog {

    private static final Pattern LINE = Pattern.compile(
            "\\d+:[XMSC] \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d\\.\\d{3} (?<rest>[.\\-*#] .*)");
    private static final Pattern EVENT = Pattern.compile("[.\\-*#] (?:[+-][a-z]|Sentinel ID is ).*");

    private final Node node;
    private int read;

    EventLog(Node node) {
        this.node = node;
    }

    /** Returns the unread lines without their prefixes. For a sentinel, returns only events. */
    List<String> unread() throws IOException {
        List<String> all = node.log()
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group("rest"))
                .filter(rest ->
                        node.kind() == Node.Kind.SERVER || EVENT.matcher(rest).matches())
                .toList();
        return all.subList(read, all.size());
    }

    /** Marks the given number of lines as read. */
    void advance(int lines) {
        read += lines;
    }
}
