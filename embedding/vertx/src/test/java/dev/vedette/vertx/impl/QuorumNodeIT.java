package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.vertx.impl.QuorumGroup.Server;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data nodes of quorum mode, with the test in the role of the voters. */
class QuorumNodeIT {

    private static final String ON = "write-quorum majority";
    private static final String PATIENT = "write-quorum-timeout 600000";

    @TempDir
    Path directory;

    private static void assertStarts(String prefix, String actual) {
        assertTrue(actual.startsWith(prefix), actual);
    }

    @Test
    void aMasterStartedWithTheDirectiveServesOnlyOnceItsSetIsLargeEnough() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "replica-read-only no", "enable-debug-command yes")) {
            Server a = group.a;
            assertStarts("NOREPLICAS", a.call("SET", "k", "v"));
            assertStarts("NOREPLICAS", a.call("GET", "k"));
            assertEquals("PONG", a.call("PING"));
            assertEquals("0", a.call("PUBLISH", "__sentinel__:hello", "x"));
            assertEquals("waiting", a.info("quorum_status"));
            assertEquals("no_map", a.info("quorum_blocked_reason"));

            group.found("one");
            assertEquals("ok", a.info("quorum_status"));
            assertEquals("3", a.info("quorum_in_sync_count"));
            assertEquals("replica", group.b.info("quorum_status"));
            assertEquals("OK", a.call("SET", "k", "v"));
            assertEquals("v", group.b.call("GET", "k"));
            assertEquals("v", group.c.call("GET", "k"));

            a.call("EVAL", "redis.set_repl(redis.REPL_NONE) redis.call('set', 'scripted', 'v')", "0");
            assertEquals("v", group.c.call("GET", "scripted"));

            assertEquals(
                    "OK",
                    group.b.call("CONFIG", "SET", "replica-ignore-maxmemory", "no", "maxmemory-policy", "allkeys-lru"));
            assertEquals("OK", group.b.call("CONFIG", "SET", "maxmemory", "1"));
            assertEquals("v", group.b.call("GET", "k"));
            assertEquals("OK", group.b.call("CONFIG", "SET", "maxmemory", "0"));

            assertStarts("READONLY", group.b.call("SET", "k", "w"));
            assertStarts("ERR REPLICAOF is not allowed in quorum mode", group.b.call("REPLICAOF", "NO", "ONE"));
            assertStarts("ERR DEBUG RELOAD is not allowed in quorum mode", a.call("DEBUG", "RELOAD"));
            assertStarts(
                    "ERR PSYNC FAILOVER is not allowed",
                    group.b.call("PSYNC", group.b.info("master_replid"), "1", "FAILOVER"));
            assertStarts("NOMASTERLINK", a.call("REPLCONF", "QUORUM", "one", "2", "node", "copy", "next"));
            assertStarts("NOMASTERLINK", a.call("REPLCONF", "QUORUM", "two", "1", "node", "copy", "next"));
            assertStarts("ERR CONFIG SET failed", group.b.call("CONFIG", "SET", "write-quorum", "off"));
        }
    }

    @Test
    void aReplicaThatCannotConfirmNeitherJoinsNorDelaysAReply() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, PATIENT)) {
            group.found("one");
            NodeReport b = group.b.report();
            String epoch = Long.toString(group.shard().epoch());
            List<String> identity =
                    new ArrayList<>(List.of("REPLCONF", "QUORUM", "one", epoch, b.nodeId(), "copy", "next"));
            if (group.map().featureLevel() > 0) {
                identity.addAll(List.of("START", b.startId()));
            }
            TestClient replica = group.a.client();
            assertStarts(
                    "NOMASTERLINK This replica cannot confirm",
                    String.valueOf(replica.call(identity.toArray(String[]::new)).text()));

            // Like Redis, it resumes without an identity. It never acknowledges.
            long next = Long.parseLong(group.a.info("master_repl_offset")) + 1;
            assertStarts("CONTINUE", replica.text("PSYNC", group.a.info("master_replid"), Long.toString(next)));
            assertEquals("OK", group.a.call("SET", "k", "first"));
            assertEquals("first", group.a.call("GET", "k"));
            assertEquals("OK", group.a.call("SET", "k", "last"));
            String command;
            do {
                command = replica.read().toString();
                assertFalse(command.contains("CONFIRM"), command);
            } while (!command.contains("last"));
            assertEquals("3", group.a.info("quorum_in_sync_count"));
        }
    }

    @Test
    void onlyTheFirstFoundingIsAcceptedEvenAfterARestart() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON)) {
            Server a = group.a;
            Founding first = group.founding("one");
            assertStarts("ERR Only a master", group.b.call("CONTROL", "FOUND", MapJson.write(first)));
            assertEquals(MapJson.write(first), a.call("CONTROL", "FOUND", MapJson.write(first)));
            a.kill();
            a.start();
            Founding second = group.founding("two");
            assertEquals(MapJson.write(first), a.call("CONTROL", "FOUND", MapJson.write(second)));
            assertEquals(first, a.report().founding());

            a.call("CONTROL", "PUT", MapJson.write(first.map()));
            assertStarts("ERR This node belongs to cluster one", a.call("CONTROL", "PUT", MapJson.write(second.map())));
            assertStarts("ERR invalid ClusterMap", a.call("CONTROL", "PUT", "{}"));
            assertStarts("NOREPLICAS", a.call("GET", "k"));

            a.kill();
            Files.writeString(a.home.resolve("quorum-" + a.port + ".json"), "{\"format\":1,\"nodeI");
            String error =
                    String.valueOf(assertThrows(Exception.class, a::start).getMessage());
            assertTrue(error.contains("Can't load the node's state from"), error);
        }
    }

    @Test
    void repliesWaitForALostMemberUntilAMapShowsItRemoved() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, PATIENT).found("one")) {
            Server a = group.a;
            TestClient poll = a.client();
            poll.send("CONTROL", "POLL", Long.toString(a.report().sequence()), "600000");
            Copy lost = group.c.report().copy();
            group.c.kill();
            assertEquals(
                    1,
                    MapJson.read(String.valueOf(poll.read().text()), NodeReport.class)
                            .proposals()
                            .size());

            TestClient writer = a.client();
            writer.send("SET", "k", "v");
            a.awaitInfo("quorum_held_replies", "1");
            TestClient reader = a.client();
            reader.send("GET", "k");
            a.awaitInfo("quorum_held_replies", "2");
            assertEquals("waiting_for_voters", a.info("quorum_blocked_reason"));

            group.voteUntilInSync(a, group.b);
            assertEquals("OK", writer.read().text());
            assertEquals("v", reader.read().text());

            group.c.start();
            assertEquals(lost.nodeId(), group.c.report().nodeId());
            assertNotEquals(lost, group.c.report().copy());
            assertStarts("NOREPLICAS", group.c.call("GET", "k"));
            assertEquals("down", group.c.info("master_link_status"));
            group.voteUntilInSync(a, group.b, group.c);
            assertEquals("v", group.c.call("GET", "k"));
        }
    }

    @Test
    void aDeposedMasterSendsNothingThatDependsOnData() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, PATIENT, "notify-keyspace-events E$").found("one")) {
            Server a = group.a;
            a.call("SET", "k", "old");
            TestClient idle = a.client();
            TestClient subscriber = a.client();
            subscriber.call("SUBSCRIBE", "__keyevent@0__:set");
            TestClient sentinel = a.client();
            sentinel.call("SUBSCRIBE", "__sentinel__:hello");
            TestClient tracker = a.client();
            tracker.call("HELLO", "3");
            tracker.call("CLIENT", "TRACKING", "ON");
            tracker.call("GET", "k");
            TestClient popper = a.client();
            popper.send("BLPOP", "queue", "0");
            a.awaitInfo("blocked_clients", "1");
            TestClient watcher = a.client();
            watcher.call("WATCH", "other");
            watcher.call("MULTI");

            assertTrue(group.promote(group.b).accepted());
            group.voteUntilInSync(group.b, group.c);
            assertEquals("OK", group.b.call("SET", "k", "new"));

            List<List<String>> commands = List.of(
                    List.of("GET", "k"),
                    List.of("SET", "k", "lost"),
                    List.of("LPUSH", "k", "wrong type"),
                    List.of("LPUSH", "queue", "job"),
                    List.of("EVAL", "return redis.call('get', 'k')", "0"));
            List<TestClient> held = new ArrayList<>(List.of(subscriber, tracker, popper, watcher));
            watcher.send("EXEC");
            for (List<String> command : commands) {
                held.add(a.client());
                held.getLast().send(command.toArray(String[]::new));
            }
            a.awaitInfo("quorum_held_replies", Integer.toString(held.size()));
            assertEquals("1", a.call("PUBLISH", "__sentinel__:hello", "still here"));
            assertEquals(
                    "still here",
                    ((Reply.Array) sentinel.read()).values().getLast().text());

            a.put();
            held.add(idle);
            for (TestClient client : held) {
                assertEquals("", client.readToEnd());
            }
            group.voteUntilInSync(a, group.b, group.c);
            assertEquals("new", a.call("GET", "k"));
            assertEquals("absent", a.info("lost_writes")); // none of its extra writes was confirmed
        }
    }

    @Test
    void aMasterThatCannotCommitClosesWaitingClientsAndRefusesNewCommands() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON).found("one")) {
            Server a = group.a;
            Server follower = group.add(a);
            follower.awaitInfo("master_link_status", "up");
            TestClient writer = a.client();
            for (Server replica : List.of(group.b, group.c)) {
                replica.call("CLIENT", "PAUSE", "600000", "WRITE");
            }
            a.call("CONFIG", "SET", "write-quorum-timeout", "100");
            writer.send("SET", "k", "v");
            assertEquals("", writer.readToEnd()); // the replica without a map has the write, but does not count
            Eventually.equal("the follower's value", "v", () -> follower.call("GET", "k"));
            assertStarts("NOREPLICAS", a.call("SET", "refused", "v"));
            assertStarts("NOREPLICAS", a.call("GET", "k"));
            assertEquals("blocked", a.info("quorum_status"));
            assertTrue(a.report().blockedMs() > 0);

            a.call("CONFIG", "SET", "write-quorum-timeout", "600000");
            group.b.call("CLIENT", "UNPAUSE");
            group.c.call("CLIENT", "UNPAUSE");
            group.voteUntilInSync(a, group.b, group.c);
            Eventually.equal("the keys", "1", () -> a.call("DBSIZE"));
        }
    }

    @Test
    void relaxedReadsWaitOnlyForWrites() throws IOException {
        try (QuorumGroup group = new QuorumGroup(
                        directory, ON, PATIENT, "write-quorum-reads committed", "repl-ping-replica-period 3600")
                .found("one")) {
            Server a = group.a;
            a.call("SET", "k", "1");
            group.c.kill();
            assertEquals("1", a.call("GET", "k"));
            a.client().send("SET", "k", "2");
            a.awaitInfo("quorum_held_replies", "1");
            TestClient reader = a.client();
            reader.send("GET", "k");
            a.awaitInfo("quorum_held_replies", "2");
            group.voteUntilInSync(a, group.b);
            assertEquals("2", reader.read().text());
        }
    }

    @Test
    void aMessageFromABusyScriptWaitsForTheScriptsChanges() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, PATIENT, "busy-reply-threshold 1").found("one")) {
            Server a = group.a;
            TestClient subscriber = a.client();
            subscriber.call("SUBSCRIBE", "news");
            a.client().send("EVAL", """
                    redis.call('publish', 'news', 'done')
                    for i = 1, 2e7 do end
                    redis.call('set', 'k', 'v')""", "0");
            subscriber.read();
            assertEquals("v", group.b.call("GET", "k"));
        }
    }

    @Test
    void theModeTurnsOnAndOffWhileClientsStayConnected() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory)) {
            Server a = group.a;
            TestClient client = a.client();
            assertEquals("absent", a.info("write_quorum"));
            for (String clusterId : List.of("one", "two")) {
                client.text("CONFIG", "SET", "write-quorum", "majority");
                assertEquals("activating", a.info("quorum_status"));
                client.text("INCR", "n");
                group.found(clusterId);
                assertEquals(Shard.Phase.ENFORCED, group.shard().phase());
                assertEquals("majority", group.b.info("write_quorum"));
                assertEquals(client.text("INCR", "n"), group.c.call("GET", "n"));

                client.send("CONFIG", "SET", "write-quorum", "off");
                a.awaitInfo("blocked_clients", "1");
                group.vote(a, group.b, group.c);
                assertEquals("OK", client.read().text());
                assertEquals("absent", a.info("write_quorum"));
                assertEquals("absent", group.b.info("write_quorum"));
                String last = client.text("INCR", "n");
                Eventually.equal("plain replication", last, () -> group.c.call("GET", "n"));
            }
            assertEquals("OK", group.c.call("REPLICAOF", "NO", "ONE"));
            group.b.kill();
            group.b.start();
            Eventually.equal("the restarted replica", "6", () -> group.b.call("GET", "n"));
        }
    }

    @Test
    void failoverGoesThroughTheMapWithoutAFullSync() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON).found("one")) {
            Server a = group.a;
            a.call("SET", "k", "v");
            Copy before = a.report().copy();
            a.call("CONFIG", "SET", "masterauth", "outdated");
            assertEquals("OK", a.call("FAILOVER"));
            a.awaitInfo("master_failover_state", "no-failover");
            assertEquals(List.of(), a.report().proposals(), "a master that could not follow proposes no successor");

            a.call("CONFIG", "SET", "masterauth", "");
            assertEquals("OK", a.call("FAILOVER", "TO", "127.0.0.1", Integer.toString(group.b.port)));
            a.awaitInfo("master_failover_state", "failover-in-progress");
            assertEquals("master", a.info("role"));
            assertEquals("slave", group.b.info("role"));

            group.vote(a, group.b, group.c);
            assertEquals("OK", group.b.call("SET", "k", "w"));
            assertEquals("w", a.call("GET", "k"));
            assertEquals("no-failover", a.info("master_failover_state"));
            assertEquals(before, a.report().copy());
        }
    }

    @Test
    void aClientThatSawAMasterDuringTheLoadIsClosedIfTheServerBecomesAReplica() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON).found("one")) {
            Server a = group.a;
            a.call("SET", "k", "old");
            a.call("SAVE");
            a.kill();
            assertTrue(group.promote(group.b).accepted());
            a.begin("key-load-delay 1500000");
            a.awaitInfo("loading", "1");
            TestClient client = a.client();
            assertEquals("master", client.info("replication", "role"));
            a.put();
            a.node.awaitStarted(QuorumDeployment.deadline());
            assertEquals("slave", a.info("role"));
            assertEquals("", client.readToEnd());
        }
    }

    /** Restarts all three servers and returns whether the voters may promote each of them. */
    private static List<Boolean> restartAll(QuorumGroup group, boolean cleanly) throws IOException {
        List<Server> all = List.of(group.a, group.b, group.c);
        for (Server server : all) {
            if (cleanly) {
                server.stop();
            } else {
                server.kill();
            }
        }
        for (Server server : all) {
            server.start();
        }
        group.vote(group.a, group.b, group.c);
        return all.stream()
                .map(server -> group.shard().inSync().contains(server.report().copy()))
                .toList();
    }

    private static void assertResumes(QuorumGroup group, Server master, String value) throws IOException {
        assertEquals(0, master.report().leadingEpoch());
        assertTrue(group.promote(master).accepted());
        group.voteUntilInSync(group.a, group.b, group.c);
        assertEquals(value, master.call("GET", "k"));
    }

    @Test
    void aCopySurvivesACleanShutdownWithASaveButNotACrash() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "save 3600 1").found("one")) {
            group.a.call("SET", "k", "1");
            assertEquals(List.of(true, true, true), restartAll(group, true));
            assertResumes(group, group.a, "1");
            assertEquals("0", group.a.info("sync_full"));

            group.a.call("SET", "k", "2");
            assertEquals(List.of(false, false, false), restartAll(group, false));
            assertFalse(group.promote(group.b).accepted());
        }
    }

    @Test
    void aCopySurvivesNeitherAnOlderDumpNorASecondStartFromItsFiles() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "save 3600 1").found("one")) {
            Server b = group.b;
            Server c = group.c;
            b.call("SAVE");
            Path older = Files.copy(b.home.resolve("dump.rdb"), directory.resolve("older.rdb"));
            group.a.call("SET", "k", "1");
            List<Copy> before = List.of(b.report().copy(), c.report().copy());
            b.stop();
            c.stop();
            Files.copy(older, b.home.resolve("dump.rdb"), StandardCopyOption.REPLACE_EXISTING);
            Path claim = claimOf(c);
            Path used = Files.copy(claim, directory.resolve("clone"));
            b.start();
            c.start();
            group.vote(c);
            assertEquals(before.get(1), c.report().copy());
            c.kill();
            Files.move(used, claim);
            c.start();
            c.put();
            assertNotEquals(before.get(0), b.report().copy());
            assertNotEquals(before.get(1), c.report().copy());
        }
    }

    @Test
    void withAppendfsyncAlwaysAllCopiesSurviveACrash() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "appendonly yes", "appendfsync always").found("one")) {
            for (Server server : List.of(group.a, group.b, group.c)) {
                awaitClaim(server, true);
            }
            group.a.call("SET", "k", "1");
            assertEquals(List.of(true, true, true), restartAll(group, false));
            assertResumes(group, group.b, "1");

            assertEquals(List.of(true, true, true), restartAll(group, true));
            assertResumes(group, group.b, "1");

            group.b.call("SET", "k", "2");
            awaitClaim(group.b, true);
            awaitClaim(group.a, true);
            group.c.call("CONFIG", "SET", "appendfsync", "everysec");
            awaitClaim(group.c, false);
            assertEquals(List.of(true, true, false), restartAll(group, false));
            assertTrue(group.promote(group.a).accepted());
            group.voteUntilInSync(group.a, group.b, group.c);
            assertEquals("2", group.a.call("GET", "k"));
        }
    }

    @Test
    void aCompleteAofLetsAServerStopWithoutItsDumpUnlessSaveIsRequested() throws IOException {
        try (QuorumGroup group =
                new QuorumGroup(directory, ON, "save 3600 1", "appendonly yes", "appendfsync always").found("one")) {
            Server c = group.c;
            awaitClaim(c, true);
            assertEquals("OK", group.a.call("SET", "k", "v"));
            Copy before = c.report().copy();
            Files.deleteIfExists(c.home.resolve("dump.rdb"));
            Files.createDirectories(c.home.resolve("dump.rdb/obstacle"));
            assertStarts("ERR Errors trying to SHUTDOWN", c.call("SHUTDOWN", "SAVE"));

            c.stop();
            c.start();

            group.vote(c);
            assertEquals(before, c.report().copy());
            assertEquals("v", c.call("GET", "k"));
        }
    }

    @Test
    void aCopyThatStopsFsyncingButCannotDeleteItsClaimGivesUpItsId() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "appendonly yes", "appendfsync always").found("one")) {
            List.of(group.a, group.b, group.c).forEach(server -> awaitClaim(server, true));
            String claimedId = group.c.report().copyId();
            Path claim = claimOf(group.c);
            Path kept = Files.move(claim, directory.resolve("claim"));
            Files.createDirectories(claim.resolve("undeletable"));

            group.c.call("CONFIG", "SET", "appendfsync", "no");
            Eventually.match("a new copy id", () -> group.c.report().copyId(), id -> !id.equals(claimedId));
            group.voteUntilInSync(group.a, group.b, group.c);
            assertEquals("OK", group.a.call("SET", "k", "not fsynced on c"));

            Files.move(claim, directory.resolve("obstacle"));
            Files.move(kept, claim);
            assertEquals(List.of(true, true, false), restartAll(group, false));
        }
    }

    @Test
    void anAofThatCannotBeVerifiedKeepsItsCopyOnlyAfterAReboot() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON, "appendonly yes", "appendfsync always").found("one")) {
            List<Server> replicas = List.of(group.b, group.c);
            replicas.forEach(replica -> awaitClaim(replica, true));
            group.a.call("SET", "k", "1");
            for (Server replica : replicas) {
                replica.kill();
                // Bytes that no checkpoint describes, as when a power loss keeps the AOF's last write but not its
                // record.
                try (Stream<Path> files = Files.list(replica.home.resolve("appendonlydir"))) {
                    Path last = files.filter(file -> file.toString().endsWith(".incr.aof"))
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
                    Files.writeString(last, "*1\r\n$4\r\nPING\r\n", StandardOpenOption.APPEND);
                }
            }
            Path claim = claimOf(group.b);
            Files.writeString(claim, Files.readString(claim).replace("\"bootId\":\"", "\"bootId\":\"earlier"));
            for (Server server : replicas) {
                server.start();
            }
            assertTrue(group.shard().inSync().contains(group.b.report().copy()));
            assertFalse(group.shard().inSync().contains(group.c.report().copy()));

            group.a.kill();
            group.vote(group.b, group.c);
            assertTrue(group.promote(group.b).accepted());
            group.voteUntilInSync(group.b, group.c);
            assertEquals("1", group.b.call("GET", "k"));
        }
    }

    @Test
    void writesThatAForcedPromotionDiscardsAreSavedToAFile() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON).found("one")) {
            Server a = group.a;
            group.c.kill();
            group.voteUntilInSync(a, group.b);
            a.call("SET", "k", "confirmed");
            group.b.kill();
            group.c.start();
            group.c.report().proposals().forEach(group::apply);
            assertFalse(group.promote(group.c).accepted());
            Shard shard = group.shard();
            group.apply(new MapChange.Promote(
                    shard.id(), shard.version(), group.c.report().asLeader(), 0, List.of(), true));
            group.c.put();
            assertStarts("NOREPLICAS", group.c.call("GET", "k"));
            assertEquals(0, group.c.report().blockedMs());

            group.voteUntilInSync(group.c, a);
            assertEquals("0", a.call("DBSIZE"));
            assertEquals("1", a.info("lost_writes"));
        }
    }

    private static Path claimOf(Server server) {
        return server.home.resolve("quorum-" + server.port + ".json.copy");
    }

    private static void awaitClaim(Server server, boolean exists) {
        Path claim = claimOf(server);
        Eventually.equal("the claim of " + server, exists, () -> Files.exists(claim) && Files.size(claim) > 0);
    }

    @Test
    void aFencedNodeIgnoresTheFormerVotersEvenAfterARestart() throws IOException {
        try (QuorumGroup group = new QuorumGroup(directory, ON).found("one")) {
            Server b = group.b;
            ClusterMap stored = MapJson.read(b.call("CONTROL", "FENCE", "1"), ClusterMap.class);
            assertEquals(group.map(), stored);
            assertStarts("ERR This node has already seen generation 1", b.call("CONTROL", "FENCE", "1"));
            group.promote(group.c);
            b.kill();
            b.start();
            b.put();
            assertEquals(stored.version(), b.report().mapVersion());
            group.refound(1);
            b.put();
            assertEquals(group.map().version(), b.report().mapVersion());
        }
    }
}
