package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Node;
import dev.vedette.testkit.ReplyText;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A server's whole dataset, as clients can read it. */
final class Contents {

    private static final byte[] ALL = bytes("0");
    private static final byte[] END = bytes("-1");

    private Contents() {}

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The type, expiry time and value of each key, by database and name. */
    static SortedMap<String, String> of(TestClient client) throws IOException {
        SortedMap<String, String> found = new TreeMap<>();
        for (String database : client.info("keyspace").keySet()) {
            client.text("SELECT", database.substring(2));
            describe(client, database, found);
        }
        client.text("SELECT", "0");
        return found;
    }

    /**
     * Waits until the replica has caught up, and asserts that both have the same data and digest.
     *
     * @return the number of keys
     */
    static int assertSame(Node master, Node replica) throws IOException {
        replica.awaitSynced(master);
        // A chained replica may learn a new replication ID shortly after the last byte.
        replica.awaitInfo("replication", "master_replid", master.info("replication", "master_replid"));
        try (TestClient here = master.connect();
                TestClient there = replica.connect()) {
            SortedMap<String, String> wanted = of(here);
            SortedMap<String, String> got = of(there);
            assertEquals(wanted.keySet(), got.keySet());
            wanted.forEach((key, value) -> assertEquals(value, got.get(key), key));
            assertEquals(here.text("DEBUG", "DIGEST"), there.text("DEBUG", "DIGEST"), "digest");
            return wanted.size();
        }
    }

    private static List<Reply.Bulk> keys(TestClient client) throws IOException {
        List<Reply.Bulk> keys = new ArrayList<>();
        String cursor = "0";
        do {
            List<Reply> answer = client.call("SCAN", cursor, "COUNT", "1000").elements();
            cursor = String.valueOf(answer.get(0).text());
            for (Reply key : answer.get(1).elements()) {
                keys.add((Reply.Bulk) key);
            }
        } while (!cursor.equals("0"));
        return keys;
    }

    /** Adds the keys of the selected database. Reads are pipelined, because there can be many thousands of keys. */
    private static void describe(TestClient client, String database, SortedMap<String, String> found)
            throws IOException {
        List<Reply.Bulk> keys = keys(client);
        List<Reply> types = forEach(client, keys, "TYPE");
        List<Reply> expiries = forEach(client, keys, "PEXPIRETIME");
        List<Reply> values = client.pipeline(IntStream.range(0, keys.size())
                .mapToObj(i ->
                        read(String.valueOf(types.get(i).text()), keys.get(i).bytes()))
                .toList());
        for (int i = 0; i < keys.size(); i++) {
            String type = String.valueOf(types.get(i).text());
            String value = switch (type) {
                case "hash" -> fields(values.get(i));
                case "zset" -> scores(values.get(i));
                case "stream" ->
                    printed(values.get(i), false) + groups(client, keys.get(i).bytes());
                default -> printed(values.get(i), type.equals("set"));
            };
            found.put(
                    database + " " + printed(keys.get(i), false),
                    type + " until " + expiries.get(i).text() + ": " + value);
        }
    }

    /** Shows each score's exact value, because Redis 7.0 prints more digits than later versions. */
    private static String scores(Reply withScores) {
        List<Reply> pairs = withScores.elements();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pairs.size(); i += 2) {
            String score = String.valueOf(pairs.get(i + 1).text()).replace("inf", "Infinity");
            text.append(printed(pairs.get(i), false))
                    .append(' ')
                    .append(Double.parseDouble(score))
                    .append('\n');
        }
        return text.toString();
    }

    private static List<Reply> forEach(TestClient client, List<Reply.Bulk> keys, String command) throws IOException {
        return client.pipeline(keys.stream()
                .map(key -> new byte[][] {bytes(command), key.bytes()})
                .toList());
    }

    /** Returns the command that reads a whole value of this type. */
    private static byte[][] read(String type, byte[] key) {
        return switch (type) {
            case "string" -> new byte[][] {bytes("GET"), key};
            case "list" -> new byte[][] {bytes("LRANGE"), key, ALL, END};
            case "set" -> new byte[][] {bytes("SMEMBERS"), key};
            case "zset" -> new byte[][] {bytes("ZRANGE"), key, ALL, END, bytes("WITHSCORES")};
            case "hash" -> new byte[][] {bytes("HGETALL"), key};
            case "stream" -> new byte[][] {bytes("XRANGE"), key, bytes("-"), bytes("+")};
            default -> throw new AssertionError("a key of type " + type);
        };
    }

    /** Describes a stream's groups and pending entries, without the times and read counters that Redis does not replicate. */
    private static String groups(TestClient client, byte[] key) throws IOException {
        byte[] from = bytes("-");
        byte[] to = bytes("+");
        StringBuilder all = new StringBuilder();
        for (Reply group : client.call(bytes("XINFO"), bytes("GROUPS"), key).elements()) {
            List<Reply> told = group.elements();
            byte[] name = ((Reply.Bulk) told.get(1)).bytes();
            all.append("\ngroup ").append(printed(told.get(1), false));
            all.append(" of ")
                    .append(told.get(3).text())
                    .append(" up to ")
                    .append(told.get(7).text());
            Reply pending = client.call(bytes("XPENDING"), key, name, from, to, bytes("1000000"));
            for (Reply entry : pending.elements()) {
                List<Reply> parts = entry.elements();
                all.append('\n').append(parts.get(0).text()).append(' ').append(printed(parts.get(1), false));
                all.append(' ').append(parts.get(3).text());
            }
        }
        return all.toString();
    }

    private static String fields(Reply answer) {
        List<String> pairs = new ArrayList<>();
        List<Reply> parts = answer.elements();
        for (int i = 0; i < parts.size(); i += 2) {
            pairs.add(printed(parts.get(i), false) + " => " + printed(parts.get(i + 1), false));
        }
        Collections.sort(pairs);
        return String.join("\n", pairs);
    }

    private static String printed(Reply reply, boolean sorted) {
        return String.join("\n", ReplyText.lines(reply, sorted));
    }
}
