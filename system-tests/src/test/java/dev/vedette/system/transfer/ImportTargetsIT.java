package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports into servers and Sentinel groups, with all databases, and from replicas. */
class ImportTargetsIT extends ImportFixture {

    @Test
    void allDatabasesFollowAndTheUndoRestoresAll() throws IOException {
        Node source = sources.startServer("databases 32");
        Node target = targets.startServer();
        send(source, "SET k 0;SELECT 1;SET k 1;SELECT 2;SET k 2;SELECT 20;SET k 20");
        send(target, "SELECT 9;SET old 1");
        Contents old = Side.of(target).contents();
        ToolRun refused = runImport(ToolRun.REFUSED, target.address(), "--from", source.address());
        assertPrinted(refused, "database 20");
        assertPrinted(refused, "use --replace");
        send(source, "SELECT 20;FLUSHDB");

        ToolRun tool = runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    for (String commands : List.of(
                            "SELECT 1;INCR k;SELECT 2;INCRBY k 5;".repeat(500)
                                    + "MOVE k 3;SELECT 3;INCR k;COPY k c DB 0",
                            "SELECT 1;FLUSHDB;SET after 1",
                            "SWAPDB 1 7",
                            "FLUSHALL;SELECT 5;SET last 1")) {
                        send(source, commands);
                        awaitCopied(source, target);
                    }
                },
                target.address(),
                "--from",
                source.address(),
                "--replace",
                "--follow");
        assertPrinted(tool, "has 1 key.");
        tool.follow(ToolRun.PUT_BACK);
        old.assertHeldBy(Side.of(target), "after the undo");
        ToolRun repaired = runImport(
                0,
                "[5/5]",
                (_, _) -> send(target, "SELECT 8;SET stray 1"),
                target.address(),
                "--from",
                source.address(),
                "--replace");
        assertPrinted(repaired, "key \"stray\" in database 8 exists only on");
        Side.of(source).contents().assertHeldBy(Side.of(target), "after the repair");
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS", "VEDETTE"})
    void aReplicaSendsTheDataAndItsMasterGetsTheFence(Maker maker) throws IOException {
        Node master = sources.withMaker(maker).startGroup(1);
        Node replica = sources.servers().getLast();
        Node target = targets.startServer();
        send(master, "SELECT 4;INCR k");
        replica.awaitSynced(master);
        runImport(2, master.address(), "--from", replica.address(), "--replace");

        // The stream has no further SELECT.
        runImport(
                0,
                "[4/5]",
                (_, _) -> send(master, "SELECT 4;INCR k"),
                target.address(),
                "--from",
                replica.address(),
                "--fence");
        assertCopied(master, target);
        assertEquals("1", master.info("stats", "sync_full"));
        assertEquals(0, Side.of(master).write(List.of("INCR k")));
    }

    @Test
    void aLaggingReplicaIsAwaitedOrReported() throws IOException {
        Node master = sources.startGroup(1);
        Node replica = sources.servers().getLast();
        Node target = targets.startServer();
        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    send(replica, "CLIENT PAUSE 2000 WRITE");
                    send(master, "SET late 1");
                },
                target.address(),
                "--from",
                replica.address(),
                "--follow");
        assertCopied(master, target);

        send(master, "ACL SETUSER default -info");
        runImport(ToolRun.REFUSED, target.address(), "--from", replica.address(), "--replace");
        assertPrinted(
                runImport(0, target.address(), "--from", replica.address(), "--replace", "--allow-incomplete"),
                "have not reached the replica");
        assertPrinted(
                runImport(
                        3, target.address(), "--from", replica.address(), "--replace", "--fence", "--allow-incomplete"),
                "Target: unchanged");
        master.signal("KILL");
        replica.awaitInfo("replication", "master_link_status", "down");
        assertPrinted(
                runImport(ToolRun.REFUSED, target.address(), "--from", replica.address(), "--replace"),
                "without a link");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--fence", "--scan"})
    void theMasterReplacesAReplicaThatLosesItsLink(String option) throws IOException {
        Node master = sources.startGroup(1);
        Node replica = sources.servers().getLast();
        Node target = targets.startServer();
        send(replica, "CONFIG SET masterauth wrong");
        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> send(master, "CLIENT KILL TYPE replica;SELECT 1;SET late 1"),
                target.address(),
                "--from",
                replica.address(),
                "--follow",
                option);
        assertCopied(master, target);
    }

    @Test
    void aScanCopiesTheConsumerStateThatTheComparisonIgnores() throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        send(source, "XADD s 1-1 f v;XGROUP CREATE s g 0;XREADGROUP GROUP g c STREAMS s >");
        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> send(source, "XCLAIM s g c 0 1-1 RETRYCOUNT 9;XGROUP CREATECONSUMER s g idle"),
                target.address(),
                "--from",
                source.address(),
                "--follow",
                "--scan");
        try (TestClient client = target.connect()) {
            Reply pending =
                    client.call("XPENDING", "s", "g", "-", "+", "1").elements().getFirst();
            assertEquals("9", pending.elements().getLast().text());
            assertEquals(
                    2, client.call("XINFO", "CONSUMERS", "s", "g").elements().size());
        }
    }

    @Test
    void aSentinelGroupFailsOverDuringTheImport() throws IOException {
        failOver(Deployment.Mode.CLASSIC, "--fence");
    }

    @Test
    void aQuorumGroupFailsOverDuringAScan() throws IOException {
        failOver(Deployment.Mode.QUORUM, "--scan");
    }

    private void failOver(Deployment.Mode mode, String option) throws IOException {
        Node source = sources.startServer("notify-keyspace-events EA");
        Side.of(source).fill("new", 100, new Random(1));
        targets.start(mode);
        Node first = targets.announcedMaster();
        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    send(source, "SELECT 2" + ";INCR counter".repeat(2000));
                    first.signal("KILL");
                    targets.setOnSentinels("down-after-milliseconds", 2000);
                    send(source, "SELECT 2;INCR counter");
                    Eventually.match(
                            "a replica is promoted", targets::announcedMaster, master -> !master.equals(first));
                    targets.setOnSentinels("down-after-milliseconds", 30_000);
                },
                "--sentinel",
                targets.sentinels().getFirst().address(),
                "--master-name",
                Deployment.MASTER,
                "--from",
                source.address(),
                "--follow",
                option);
        assertCopied(source, targets.announcedMaster());
        new Side(targets.serversExcept(first)).assertNoImportMode();
    }
}
