package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.interop.TreePlan.Step;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a {@link TreePlan} and checks the data. Consecutive numbers, the marks, are appended to a list between the writes. A
 * server's list shows how far its history reaches and whether it has gaps.
 */
final class Tree implements AutoCloseable {

    private static final String MARKS = "marks";
    /** The number of commands per mark. */
    private static final int MARK_EVERY = 20;

    private static final byte[][] TO_THE_MARKS = words("SELECT", "0");

    private final List<Node> nodes = new ArrayList<>();
    private final int[] masters = new int[TreePlan.SERVERS];
    private final Load load;
    /** The marks of every history so far. The last is the current master's. */
    private final List<List<String>> histories = new ArrayList<>(List.of(new ArrayList<>()));

    private int marked;
    private int master;
    private TestClient client;
    /** Commands whose replies have not been read. */
    private List<byte[][]> unanswered = new ArrayList<>();

    Tree(Servers servers, List<Maker> makers, long seed) throws IOException {
        for (Maker maker : makers) {
            nodes.add(servers.start(maker, "shutdown-timeout 1"));
        }
        load = new Load(seed);
        client = nodes.get(master).connect();
        Writer.send(client, load.firstOfAll());
    }

    private static byte[][] words(String... words) {
        byte[][] all = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            all[i] = words[i].getBytes(StandardCharsets.US_ASCII);
        }
        return all;
    }

    void take(Step step) throws Exception {
        switch (step) {
            case Step.Write write -> write(write.commands());
            case Step.Cut cut -> cut(cut.replica(), cut.atMaster());
            case Step.Move move -> move(move.replica(), move.master());
            case Step.Restart restart -> restart(restart.server());
            case Step.Kill kill -> kill(kill.replica());
            case Step.Promote promote -> promote(promote.replica());
            case Step.Freeze freeze -> nodes.get(freeze.replica()).signal("STOP");
            case Step.Thaw thaw -> nodes.get(thaw.replica()).signal("CONT");
            case Step.Quietly quietly -> quietly(quietly.step());
        }
    }

    // ------------------------------------------------------------------ writing

    private void write(int commands) throws IOException {
        readAnswers();
        for (int i = 0; i < commands; i++) {
            if (i % MARK_EVERY == 0) {
                String mark = Integer.toString(marked++);
                send(TO_THE_MARKS);
                send(words("RPUSH", MARKS, mark));
                histories.getLast().add(mark);
            }
            for (byte[][] command : load.next()) {
                send(command);
            }
        }
    }

    private void send(byte[][] command) throws IOException {
        client.send(command);
        unanswered.add(command);
    }

    /** Reads the pending replies, and asserts that none is an error. */
    private void readAnswers() throws IOException {
        List<byte[][]> commands = unanswered;
        unanswered = new ArrayList<>();
        Writer.read(client, commands);
    }

    // ------------------------------------------------------------------ actions

    private void cut(int replica, boolean atMaster) throws IOException {
        try (TestClient at = nodes.get(atMaster ? masters[replica] : replica).connect()) {
            at.text("CLIENT", "KILL", "TYPE", atMaster ? "replica" : "master");
        }
    }

    private void move(int replica, int to) throws IOException {
        try (TestClient at = nodes.get(replica).connect()) {
            askWhenLoaded(
                    at, "REPLICAOF", "127.0.0.1", Integer.toString(nodes.get(to).port()));
        }
        masters[replica] = to;
    }

    private void restart(int server) throws Exception {
        Node node = nodes.get(server);
        if (server == master) {
            readAnswers();
        }
        try (TestClient at = node.connect()) {
            at.text("CONFIG", "REWRITE");
            at.send("SHUTDOWN", "SAVE");
            assertEquals("", at.readToEnd());
        }
        node.awaitExit();
        startAgain(node);
        if (server == master) {
            client.close();
            client = node.connect();
        }
    }

    private void kill(int replica) throws Exception {
        Node node = nodes.get(replica);
        try (TestClient at = node.connect()) {
            at.text("CONFIG", "REWRITE");
        }
        node.signal("KILL");
        startAgain(node);
    }

    private static void startAgain(Node node) throws IOException {
        node.start();
        node.awaitServing();
    }

    /** Retries while the server replies with LOADING. */
    private static void askWhenLoaded(TestClient at, String... words) {
        Reply reply = Eventually.match(
                "the answer to " + String.join(" ", words) + " is another one than LOADING",
                () -> at.call(words),
                answer -> !String.valueOf(answer.text()).startsWith("LOADING"));
        assertTrue(!reply.isError(), String.valueOf(reply.text()));
    }

    /**
     * Writes that only the old master has are lost. The new master's marks must be a prefix of some history, which may be an
     * earlier master's.
     */
    private void promote(int replica) throws IOException {
        readAnswers();
        client.close();
        Node promoted = nodes.get(replica);
        client = promoted.connect();
        askWhenLoaded(client, "REPLICAOF", "NO", "ONE");
        int formerMaster = master;
        master = replica;
        List<String> found = marks(client);
        assertTrue(
                histories.stream().anyMatch(history -> begins(history, found)),
                () -> promoted + " has marks " + found + ", and the histories are " + histories);
        histories.add(found);
        move(formerMaster, replica);
    }

    private static boolean begins(List<String> history, List<String> found) {
        return found.size() <= history.size()
                && history.subList(0, found.size()).equals(found);
    }

    private static List<String> marks(TestClient client) throws IOException {
        client.text("SELECT", "0");
        List<String> found = new ArrayList<>();
        for (Reply mark : client.call("LRANGE", MARKS, "0", "-1").elements()) {
            found.add(String.valueOf(mark.text()));
        }
        return found;
    }

    // ------------------------------------------------------------------ checks

    private void quietly(Step step) throws Exception {
        settle();
        int restarted = step instanceof Step.Restart restart ? restart.server() : -1;
        int before = fullSyncs(restarted);
        take(step);
        settle();
        assertEquals(before, fullSyncs(restarted), "full synchronizations after " + step);
    }

    private int fullSyncs(int except) throws IOException {
        int fulls = 0;
        for (int i = 0; i < nodes.size(); i++) {
            fulls += i == except ? 0 : Integer.parseInt(nodes.get(i).info("stats", "sync_full"));
        }
        return fulls;
    }

    /** Waits until all replicas have caught up, and checks their data and their masters' replica lists. */
    void settle() throws IOException {
        readAnswers();
        Node head = nodes.get(master);
        int[] replicas = new int[nodes.size()];
        for (int i = 0; i < nodes.size(); i++) {
            if (i != master) {
                replicas[masters[i]]++;
                nodes.get(i).awaitSynced(head);
            }
        }
        assertEquals(histories.getLast(), marks(client), "marks of the master");
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            node.awaitInfo("replication", "connected_slaves", Integer.toString(replicas[i]));
            assertAcknowledged(node, replicas[i]);
            if (i != master) {
                Contents.assertSame(head, node);
            }
        }
    }

    /** Waits until a server's replicas have acknowledged its offset. */
    private static void assertAcknowledged(Node node, int replicas) {
        Eventually.match(
                replicas + " replicas of " + node + " are online and where it is",
                () -> {
                    try (TestClient at = node.connect()) {
                        return at.info("replication");
                    }
                },
                info -> {
                    String offset = ",offset=" + info.get("master_repl_offset") + ",";
                    return info.entrySet().stream()
                                    .filter(field -> field.getKey().matches("slave\\d+"))
                                    .filter(field -> field.getValue().contains(",state=online,")
                                            && field.getValue().contains(offset))
                                    .count()
                            == replicas;
                });
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
