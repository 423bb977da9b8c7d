package dev.vedette.training.jit;

import dev.vedette.file.Resources;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a server every command listed in {@code every-command.txt}, whose header explains the notation. This loads and
 * links each command's classes ahead of time; otherwise the first real call would stall all clients.
 */
final class EveryCommand {

    private static final String TABLE = "every-command.txt";
    private static final String SENTINEL = "[sentinel]";
    /** The value of {@code {n}} in the table: the number of elements in each repeated group. */
    private static final int SIZE = 3;
    /** How long to wait for the server to read a command that has no reply. Enough on a moderately loaded host. */
    private static final long READ_MILLIS = 2;

    private enum Prefix {
        EACH,
        BESIDE,
        PAYLOAD,
        WAITS,
        REFUSED,
        LONG,
        ENDS
    }

    /** One command of a row: its prefixes and its arguments before placeholders are expanded. */
    private record Line(Set<Prefix> prefixes, List<String> words) {

        static Line of(String text) {
            Set<Prefix> prefixes = EnumSet.noneOf(Prefix.class);
            String rest = text;
            for (Prefix prefix = prefix(rest); prefix != null; prefix = prefix(rest)) {
                prefixes.add(prefix);
                rest = rest.substring(prefix.name().length() + 2);
            }
            List<String> words = Words.split(rest);
            if (words == null) {
                throw new IllegalStateException("unbalanced quotes in " + rest);
            }
            return new Line(prefixes, words);
        }

        private static @Nullable Prefix prefix(String text) {
            for (Prefix prefix : Prefix.values()) {
                if (text.startsWith(prefix.name().toLowerCase(Locale.ROOT) + ": ")) {
                    return prefix;
                }
            }
            return null;
        }

        boolean is(Prefix prefix) {
            return prefixes.contains(prefix);
        }
    }

    private final int port;
    private final int otherPort;
    private final Duration timeout;
    private final String password;
    private String payload = "";

    /**
     * Creates a runner for the server at {@code port}.
     *
     * @param otherPort the port of a second server
     * @param password the password of both servers
     */
    EveryCommand(int port, int otherPort, Duration timeout, String password) {
        this.port = port;
        this.otherPort = otherPort;
        this.timeout = timeout;
        this.password = password;
    }

    /** Returns the table's rows, without the sentinel section and the slow rows. */
    static List<String> rows() {
        return Resources.lines(EveryCommand.class, TABLE).stream()
                .takeWhile(line -> !line.equals(SENTINEL))
                .filter(line -> !line.isEmpty() && !line.startsWith("[") && !line.startsWith("long: "))
                .toList();
    }

    /**
     * Runs a row's commands, then deletes the data that they created.
     *
     * @throws IOException on an I/O error or an unexpected error reply
     */
    void play(String row) throws IOException, InterruptedException {
        List<RawConnection> clients = new ArrayList<>();
        try (RawConnection control = connect()) {
            try {
                clients.add(connect());
                for (String text : row.split(" ; ", -1)) {
                    Line line = Line.of(text);
                    if (line.is(Prefix.BESIDE)) {
                        clients.add(connect());
                    }
                    ask(line.is(Prefix.BESIDE) ? clients.getLast() : clients.getFirst(), line);
                    if (line.words.getFirst().endsWith("SYNC")) {
                        awaitInfo(control, "replication", "state=online", true);
                    }
                }
            } finally {
                for (RawConnection client : clients) {
                    client.close();
                }
            }
            control.call("FLUSHALL");
            if (row.contains("FUNCTION")) {
                control.call("FUNCTION", "FLUSH");
            }
            awaitInfo(control, "persistence", "rdb_bgsave_in_progress:1", false);
        }
    }

    /** Waits until an INFO section contains the text or, if {@code present} is false, no longer contains it. */
    private void awaitInfo(RawConnection client, String section, String text, boolean present)
            throws IOException, InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        while (client.call("INFO", section).text().contains(text) != present) {
            if (System.nanoTime() - until > 0) {
                throw new IOException("INFO " + section + (present ? " never contained " : " still contains ") + text);
            }
            TimeUnit.MILLISECONDS.sleep(READ_MILLIS);
        }
    }

    private void ask(RawConnection client, Line line) throws IOException, InterruptedException {
        int commands = line.is(Prefix.EACH) ? SIZE : 1;
        for (int i = 0; i < commands; i++) {
            List<String> words = expanded(line.words, i);
            client.send(words);
            if (line.is(Prefix.WAITS) || line.is(Prefix.ENDS)) {
                TimeUnit.MILLISECONDS.sleep(READ_MILLIS);
                continue;
            }
            for (int replyCount = replyCount(words); replyCount > 0; replyCount--) {
                Frame reply = client.reply();
                if (reply.isError() && !line.is(Prefix.REFUSED)) {
                    throw new IOException(words + " failed with " + reply.text());
                }
                if (reply.type() == '$' && line.is(Prefix.PAYLOAD)) {
                    payload = reply.text();
                }
            }
        }
    }

    /** Returns the number of replies to expect. Subscribe and unsubscribe commands send one per channel. */
    private static int replyCount(List<String> words) {
        if (!words.getFirst().endsWith("SUBSCRIBE")) {
            return 1;
        }
        return words.size() == 1 ? SIZE : words.size() - 1;
    }

    private List<String> expanded(List<String> words, int number) {
        List<String> expanded = new ArrayList<>();
        List<String> group = null;
        for (String word : words) {
            if (word.equals("(")) {
                group = new ArrayList<>();
            } else if (word.equals(")") && group != null) {
                for (int i = 0; i < SIZE; i++) {
                    for (String part : group) {
                        expanded.add(numbered(part, i));
                    }
                }
                group = null;
            } else if (group != null) {
                group.add(word);
            } else {
                expanded.add(word.equals("{payload}") ? payload : numbered(word, number));
            }
        }
        return expanded;
    }

    private String numbered(String word, int number) {
        return word.replace("{i}", Integer.toString(number))
                .replace("{n}", Integer.toString(SIZE))
                .replace("{half}", Integer.toString(SIZE / 2))
                .replace("{bytes}", "x".repeat(100 * SIZE))
                .replace("{word}", "ab")
                .replace("{port}", Integer.toString(otherPort))
                .replace("{password}", password);
    }

    private RawConnection connect() throws IOException {
        RawConnection client = RawConnection.loopback(port, timeout);
        client.login(null, password);
        return client;
    }
}
