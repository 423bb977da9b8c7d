package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Peer;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Import, backup and check of sources that forbid replication and CONFIG. */
class HostedSourcesLive extends ImportFixture {

    static final String RENAMED = Stream.of("CONFIG", "PSYNC", "SYNC", "REPLCONF", "DEBUG", "MODULE", "ACL", "BGSAVE")
            .map(name -> "rename-command " + name + " \"\"")
            .collect(Collectors.joining("\n"));

    private static final String RESTRICTED = "user default on nopass ~* &* +@all -@admin";

    @ParameterizedTest
    @EnumSource(names = {"REDIS8", "VALKEY9"})
    void notificationsAreFollowedAndTheirGapsRepaired(Peer peer) throws IOException {
        Node source = sources.withPeer(peer)
                .startServer(
                        peer == Peer.REDIS8
                                ? RENAMED + "\nnotify-keyspace-events KAm"
                                : RESTRICTED + "\nnotify-keyspace-events EA");
        Node target = targets.startServer("proto-max-bulk-len 1mb");
        Side.of(source).fill("first", 100, new Random(1));
        send(source, "SELECT 2;HSET fields f v;HPEXPIREAT fields 4000000000000 FIELDS 1 f");
        String large = "for i = 1, 40000 do redis.call('RPUSH', 'large', redis.sha1hex(i)) end return 1";

        ToolRun tool = runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    TestClient.text(source.port(), "EVAL", large, "0");
                    send(source, "DEL first:1;RENAME first:2 renamed;MOVE first:3 5;PEXPIREAT first:4 4000000000000");
                    awaitCopied(source, target);
                    send(source, "DEL large;SWAPDB 0 2;SELECT 5;FLUSHDB;FUNCTION FLUSH");
                },
                target.address(),
                "--from",
                source.address(),
                "--follow");
        assertPrinted(tool, "Stop the source's writers");
        assertCopied(source, target);
        assertEquals(
                List.of("4000000000000"), TestClient.list(target.port(), "HPEXPIRETIME", "fields", "FIELDS", "1", "f"));
    }

    @Test
    void aWriteThatMayBeMissingFailsTheImport() throws IOException {
        Node source = sources.startServer(RESTRICTED);
        Node target = targets.startServer();
        String from = "--from=" + source.address();
        send(source, "SET a 1;SET b 1");
        assertPrinted(runImport(ToolRun.REFUSED, target.address(), from, "--fence"), "cannot fence");
        runImport(
                0,
                ToolRun.IN_SYNC,
                (run, _) -> {
                    send(source, "INCR a");
                    Eventually.holds("the tool warns", () -> assertPrinted(run, "sends no keyspace notifications"));
                },
                target.address(),
                from,
                "--follow");
        assertCopied(source, target);

        assertPrinted(
                runImport(3, "Saving", (_, _) -> send(source, "INCR a"), target.address(), from, "--replace"),
                "still takes writes");
        assertPrinted(
                runImport(3, "[4/5]", (_, _) -> send(source, "DEL b"), target.address(), from, "--merge"),
                "with --merge");
        ToolRun restarted = runImport(
                3,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    source.signal("KILL");
                    source.start();
                },
                target.address(),
                from,
                "--replace",
                "--follow");
        assertPrinted(restarted, "may have the only copy");
        assertEquals("3", TestClient.text(target.port(), "GET", "a"));
    }

    @Test
    void aClusterIsPausedAndCopied() throws IOException {
        Side source = Side.cluster(sources.startClusterNodes(2, "user default on nopass ~* &* +@all -psync -sync"), 0);
        source.awaitServing();
        source.sendToAll("ACL", "SETUSER", "default", "-config");
        Node target = targets.startServer();
        source.fill("first", 100, new Random(1));
        runImport(
                0,
                "[4/5]",
                (_, _) -> source.fill("second", 100, new Random(2)),
                target.address(),
                "--from",
                source.address(),
                "--fence");
        source.contents().assertHeldBy(Side.of(target), "after the import");

        Side.of(target).clear();
        ToolRun.succeed("cluster", "backup", source.address(), directory.resolve("backup"), "--scan");
        ToolRun.succeed("restore", directory.resolve("backup"), "-p", target.port(), "--no-backup");
        source.contents().assertHeldBy(Side.of(target), "after the restore");
    }

    @Test
    void aBackupScansOnlyOnRequestAndACheckAlways() throws IOException {
        Node source = sources.withMaker(Maker.VEDETTE).startServer(RENAMED);
        Node target = targets.startServer();
        Side.of(source).fill("first", 100, new Random(1));
        send(source, "FT.CREATE index SCHEMA first TEXT;SELECT 2;SET k v");
        Path file = directory.resolve("backup.rdb");
        assertPrinted(process(3, "backup", "-p", source.port(), file), "pass --scan");
        assertPrinted(process(0, "backup", "-p", source.port(), file, "--scan"), "different instants");
        assertPrinted(process(0, "check", "--source", source.address()), "keys: 101");
        ToolRun.succeed("restore", file, "-p", target.port(), "--no-backup");
        assertCopied(source, target);
        assertEquals(List.of("index"), TestClient.list(target.port(), "FT._LIST"));
        runImport(0, target.address(), "--from", source.address(), "--replace");
        assertEquals(List.of("index"), TestClient.list(target.port(), "FT._LIST"));
    }

    @Test
    void hiddenLibrariesAreReportedAsNotCompared() throws IOException {
        Node source = sources.startServer(RENAMED + "\nrename-command FUNCTION \"\"");
        Node target = targets.startServer();
        send(source, "SET a 1");
        try (MaskingProxy proxy = new MaskingProxy(source.port(), "number_of_libraries")) {
            assertPrinted(runImport(ToolRun.REFUSED, target.address(), "--from", proxy.address()), "FUNCTION LIST");
            assertPrinted(
                    runImport(0, target.address(), "--from", proxy.address(), "--allow-incomplete"),
                    "NOT COMPARED: function libraries");
        }
        assertEquals("1", TestClient.text(target.port(), "GET", "a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR Command disallowed", RefusingProxy.CLOSE})
    void aRefusalNeedsNoParticularWording(String refusal) throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        Side.of(source).fill("first", 100, new Random(1));
        Set<String> refused = Set.of(
                "PSYNC",
                "SYNC",
                "REPLCONF",
                "CONFIG",
                "MODULE",
                "FT._LIST",
                "MEMORY",
                "CLIENT",
                "COMMAND",
                "ACL",
                "PSUBSCRIBE");
        try (RefusingProxy proxy = new RefusingProxy(source.port(), refused, refusal)) {
            // Nothing proves that this source has no search indexes.
            assertPrinted(process(3, "check", "--source", proxy.address()), "keys: 100");
            runImport(0, target.address(), "--from", proxy.address(), "--allow-incomplete");
        }
        assertCopied(source, target);
    }
}
