package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a server's data through commands, as text that does not depend on encodings or on the server's version. */
final class DatasetText {

    private static final int DATABASES = 4;

    /** XINFO fields that describe the encoding, or that no server replicates. */
    private static final Set<String> LOCAL_FIELDS =
            Set.of("radix-tree-keys", "radix-tree-nodes", "seen-time", "active-time", "iids-added", "iids-duplicates");

    /** XINFO fields that Vedette omits for streams that do not use the feature, with their values for such streams. */
    private static final Map<String, String> REDIS8_DEFAULTS = Map.of(
            "idmp-duration",
            "100",
            "idmp-maxsize",
            "100",
            "pids-tracked",
            "0",
            "iids-tracked",
            "0",
            "nacked-count",
            "0");

    /** Redis 7.0 does not replicate these, not even to its own replicas. */
    private static final Set<String> REDIS7_LOCAL_FIELDS = Set.of("entries-read", "lag");

    private final TestClient client;
    private final Peer peer;

    private DatasetText(TestClient client, Peer peer) {
        this.client = client;
        this.peer = peer;
    }

    /** Asserts that two servers have the same non-empty data, as far as the peer can show it. */
    static void assertSame(Node expected, Node actual, Peer peer, String when) throws IOException {
        Map<String, String> wanted = of(expected, peer);
        Map<String, String> found = of(actual, peer);
        assertTrue(wanted.size() > 30, "only " + wanted.keySet());
        assertEquals(wanted.keySet(), found.keySet(), when);
        wanted.forEach((key, text) -> assertSameLines(
                text.lines(),
                Objects.requireNonNull(found.get(key)).lines(),
                when + ": " + key + " of " + expected + " and " + actual));
    }

    private static void assertSameLines(Stream<String> expected, Stream<String> actual, String message) {
        assertIterableEquals(expected.toList(), actual.toList(), message);
    }

    private static Map<String, String> of(Node server, Peer peer) throws IOException {
        Map<String, String> data = new TreeMap<>();
        try (TestClient client = server.connect()) {
            DatasetText reader = new DatasetText(client, peer);
            data.put("functions", reader.sorted("FUNCTION", "LIST", "WITHCODE"));
            for (int database = 0; database < DATABASES; database++) {
                client.text("SELECT", Integer.toString(database));
                for (Reply name : reader.call("KEYS", "*").elements()) {
                    String key = String.valueOf(name.byteText());
                    data.put(database + "/" + key, reader.value(key) + "\n" + reader.text("PEXPIRETIME", key));
                }
            }
        }
        return data;
    }

    private String value(String key) throws IOException {
        String type = client.text("TYPE", key);
        return switch (type) {
            // A HyperLogLog's bytes include a cache and depend on its encoding.
            case "string" -> text(key.startsWith("p:") ? "PFCOUNT" : "GET", key);
            case "list" -> text("LRANGE", key, "0", "-1");
            case "set" -> sorted("SMEMBERS", key);
            case "zset" -> sortedSet(key);
            case "hash" -> hash(key);
            case "stream" -> text("XINFO", "STREAM", key, "FULL", "COUNT", "0");
            default -> throw new AssertionError(key + " has the type " + type);
        };
    }

    private String sortedSet(String key) throws IOException {
        List<Reply> pairs = call("ZRANGE", key, "0", "-1", "WITHSCORES").elements();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pairs.size(); i += 2) {
            double score =
                    Double.parseDouble(String.valueOf(pairs.get(i + 1).text()).replace("inf", "Infinity")) + 0.0;
            text.append(text(pairs.get(i))).append(' ').append(score).append('\n');
        }
        return text.toString();
    }

    private String hash(String key) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (Reply field : call("HKEYS", key).elements()) {
            String name = String.valueOf(field.byteText());
            String expiry = peer == Peer.REDIS7 ? "" : text("HPEXPIRETIME", key, "FIELDS", "1", name);
            lines.add(text(field) + " " + text("HGET", key, name) + " " + expiry);
        }
        return String.join("\n", lines);
    }

    private String sorted(String... command) throws IOException {
        return call(command).elements().stream().map(this::text).sorted().collect(Collectors.joining("\n"));
    }

    private Reply call(String... command) throws IOException {
        Reply reply = client.call(ByteText.bytes(List.of(command)));
        assertFalse(reply.isError(), List.of(command) + ": " + reply);
        return reply;
    }

    private String text(String... command) throws IOException {
        return text(call(command));
    }

    private String text(Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> values))) {
            return Quoting.quote(String.valueOf(reply.byteText()));
        }
        StringJoiner text = new StringJoiner(" ");
        for (Iterator<Reply> each = values.iterator(); each.hasNext(); ) {
            Reply value = each.next();
            String name = value instanceof Reply.Bulk ? String.valueOf(value.byteText()) : "";
            if (LOCAL_FIELDS.contains(name) || (peer == Peer.REDIS7 && REDIS7_LOCAL_FIELDS.contains(name))) {
                each.next();
            } else if (REDIS8_DEFAULTS.containsKey(name)) {
                String setting = String.valueOf(each.next().text());
                if (!setting.equals(REDIS8_DEFAULTS.get(name))) {
                    text.add(name + " " + setting);
                }
            } else {
                text.add(value instanceof Reply.Array ? "\n" + text(value) : text(value));
            }
        }
        return text.toString();
    }
}
