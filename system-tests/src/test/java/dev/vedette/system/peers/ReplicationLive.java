package dev.vedette.system.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replicates every shared write command between Vedette and each peer, in both directions. */
class ReplicationLive {

    private static final long SEED = Long.getLong("vedette.peers.seed", 1);
    private static final int ROUNDS = 25;

    /** Write commands that are absent from the workload, because they are tested elsewhere or are internal. */
    private static final Set<String> OTHER_WRITES =
            Set.of("FLUSHALL", "MIGRATE", "RESTORE-ASKING", "PFDEBUG", "CLUSTER|FLUSHSLOT");

    @TempDir
    Path directory;

    /** Follows the migration guide to Vedette and back, and adds the remaining kinds of sync in each direction. */
    @ParameterizedTest
    @EnumSource
    void dataStaysEqualThroughSyncsAndFailovers(Peer peer) throws IOException {
        try (Servers servers = new Servers(directory)) {
            String[] config = {"repl-backlog-size 64mb", "repl-ping-replica-period 1"};
            Node other = servers.start(peer, config);
            Node vedette = servers.start(Maker.VEDETTE, config);
            WriteWorkload workload = new WriteWorkload(peer, SEED);
            replicate(peer, workload, other, vedette);
            replicate(peer, workload, vedette, other);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReplicaReadsOddNumbersAsVedetteDoes(Peer peer) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node vedette = servers.start(Maker.VEDETTE);
            Node replica = servers.start(peer);
            replica.follow(vedette);
            replica.awaitSynced(vedette);
            WriteWorkload.withOddNumbers(peer, SEED).run(vedette, ROUNDS);
            assertEqual(peer, vedette, replica, "after odd numbers");
            assertEquals("0", replica.info("stats", "unexpected_error_replies"), replica.log());
            assertEquals("1", vedette.info("stats", "sync_full"), "a second full sync would hide differences");
        }
    }

    private static void replicate(Peer peer, WriteWorkload workload, Node first, Node second) throws IOException {
        TestClient.text(second.port(), "REPLICAOF", "NO", "ONE");
        TestClient.text(first.port(), "REPLICAOF", "NO", "ONE");
        TestClient.text(second.port(), "FLUSHALL");
        workload.run(first, ROUNDS);
        second.follow(first);
        assertEqual(peer, first, second, "after a full sync");
        TestClient.text(first.port(), "CONFIG", "RESETSTAT");
        TestClient.text(second.port(), "CONFIG", "RESETSTAT");

        TestClient.text(first.port(), "FLUSHALL", "ASYNC");
        workload.run(first, ROUNDS);
        assertEqual(peer, first, second, "after the stream");

        // A wrong password keeps the replica away while the writes accumulate in the backlog.
        TestClient.text(second.port(), "CONFIG", "SET", "masterauth", "wrong");
        TestClient.text(first.port(), "CLIENT", "KILL", "TYPE", "replica");
        workload.run(first, ROUNDS);
        assertEquals("0", first.info("replication", "connected_slaves"));
        TestClient.text(second.port(), "CONFIG", "SET", "masterauth", "");
        assertEqual(peer, first, second, "after a partial resync");

        TestClient.text(first.port(), "FAILOVER", "TO", "127.0.0.1", Integer.toString(second.port()));
        second.awaitInfo("replication", "role", "master");
        first.awaitUp();
        workload.run(second, ROUNDS);
        assertEqual(peer, second, first, "after a failover");

        for (Node node : List.of(first, second)) {
            Map<String, String> stats = TestClient.info(node.port(), "stats");
            assertEquals(
                    List.of("0", "1", "0"),
                    Stream.of("sync_full", "sync_partial_ok", "unexpected_error_replies")
                            .map(stats::get)
                            .toList(),
                    node.log());
        }
        TestClient.text(second.port(), "FAILOVER", "TO", "127.0.0.1", Integer.toString(first.port()));
        first.awaitInfo("replication", "role", "master");
        assertEqual(peer, first, second, "after the failback");
    }

    private static void assertEqual(Peer peer, Node master, Node replica, String when) throws IOException {
        replica.awaitSynced(master);
        DatasetText.assertSame(master, replica, peer, "seed " + SEED + ", " + when);
    }

    @ParameterizedTest
    @EnumSource
    void theWorkloadHasEverySharedWriteCommandAndOption(Peer peer) throws IOException {
        try (Servers servers = new Servers(directory);
                TestClient other = servers.start(peer).connect()) {
            Node vedette = servers.start(Maker.VEDETTE);
            WriteWorkload workload = new WriteWorkload(peer, SEED);
            Set<String> missing = new TreeSet<>();
            for (String name : TestClient.list(vedette.port(), "COMMAND", "LIST", "FILTERBY", "ACLCAT", "write")) {
                String command = name.toUpperCase(Locale.ROOT);
                Reply docs = other.call("COMMAND", "DOCS", name);
                if (!docs.elements().isEmpty() && !OTHER_WRITES.contains(command)) {
                    Set<String> needed = new TreeSet<>(List.of(command.split("\\|")));
                    addTokens(docs, needed);
                    needed.removeAll(workload.wordsWith(command));
                    needed.removeAll(NewerTypesWorkload.wordsWith(command));
                    needed.forEach(token -> missing.add(command + " " + token));
                }
            }
            // These options only shape the reply, and cannot be combined with STORE.
            missing.removeIf(option -> option.matches("GEORADIUS\\w* WITH(COORD|DIST|HASH)"));
            assertEquals(Set.of(), missing);
        }
    }

    private static void addTokens(Reply docs, Set<String> tokens) {
        List<Reply> parts = docs.elements();
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i) instanceof Reply.Array) {
                addTokens(parts.get(i), tokens);
            } else if (i % 2 == 0 && "token".equals(parts.get(i).text())) {
                tokens.add(String.valueOf(parts.get(i + 1).text()).toUpperCase(Locale.ROOT));
            }
        }
    }
}
