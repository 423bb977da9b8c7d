package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flushes, expiry and configuration changes during an import. */
class ImportSideEffectsIT extends ImportFixture {

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHALL", "SELECT 1;FLUSHDB;SELECT 20;FLUSHDB", "SWAPDB 1 2"})
    void deletingTheCopySparesTheTargetsOwnIndexesAndDatabases(String commands) throws IOException {
        Node source = sources.startServer("databases 32");
        Node target = targets.startServer();
        send(source, "SET k 0;SELECT 1;SET k 1");
        send(target, "FT.CREATE own SCHEMA f TAG");

        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    send(target, "SELECT 9;SET other 1");
                    send(source, commands);
                },
                target.address(),
                "--from",
                source.address(),
                "--merge",
                "--follow");

        assertEquals(List.of("own"), TestClient.list(target.port(), "FT._LIST"));
        send(source, "SELECT 9;SET other 1");
        assertCopied(source, target);
    }

    @Test
    void aSourceThatWouldCountTheToolAsAReplicaNeedsAnOption() throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        send(source, "SET k v;CONFIG SET min-replicas-to-write 1");

        assertPrinted(
                runImport(ToolRun.REFUSED, target.address(), "--from", source.address()), "min-replicas-to-write");
        runImport(0, target.address(), "--from", source.address(), "--count-as-replica");

        assertCopied(source, target);
    }

    @Test
    void aVedetteSourceDoesNotCountTheToolAsAReplica() throws IOException {
        Node source = targets.startServer();
        Node target = targets.startServer();
        send(source, "SET k v;CONFIG SET min-replicas-to-write 1");

        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    assertEquals("1", source.info("replication", "connected_slaves"));
                    assertEquals("0", query(source, "WAIT 1 1"));
                    assertEquals("0", source.info("replication", "min_slaves_good_slaves"));
                    assertEquals(0, Side.of(source).write(List.of("SET k later")));
                },
                target.address(),
                "--from",
                source.address(),
                "--follow");

        assertCopied(source, target);
    }

    @Test
    void aCutOverWithoutAFenceIsIncompleteWhileClientsWrite() throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        send(source, "SET k v");
        AtomicBoolean writing = new AtomicBoolean(true);
        try {
            ToolRun run = runImport(
                    3,
                    ToolRun.IN_SYNC,
                    (_, _) -> Thread.ofPlatform().start(() -> {
                        try (TestClient client = new TestClient(source.port())) {
                            while (writing.get()) {
                                client.call("SET", "k", "v");
                            }
                        } catch (IOException failure) {
                            throw new UncheckedIOException(failure);
                        }
                    }),
                    target.address(),
                    "--from",
                    source.address(),
                    "--follow");
            assertPrinted(run, "Clients still write to the source");
        } finally {
            writing.set(false);
        }
    }

    @Test
    void anImportThatWouldDropUsersIsIncomplete() throws IOException {
        Node source = sources.startServer("save 86400 1", "user app on >secret ~* +@all", "user known on nopass");
        Node target = targets.startServer("user known on nopass");
        send(source, "SET k v");
        Object[] both = {target.address(), "--from", source.address()};

        assertPrinted(runImport(ToolRun.REFUSED, both), "lacks these of the source: app.");
        assertEquals("0", query(target, "DBSIZE"));
        assertPrinted(
                runImport(0, target.address(), "--from", source.address(), "--allow-incomplete"), "Warning: ACL users");

        send(target, "FLUSHALL;CONFIG SET appendonly yes;ACL SETUSER app");
        assertPrinted(runImport(0, both), "saved to disk");
    }

    @Test
    void aFailoverLeavesNoImportModeInTheConfigurationFiles() throws IOException {
        Node source = sources.startServer();
        targets.start(Deployment.Mode.CLASSIC);
        Node first = targets.announcedMaster();
        Node sentinel = targets.sentinels().getFirst();
        send(source, "SET k v");

        runImport(
                0,
                ToolRun.IN_SYNC,
                (_, _) -> {
                    Eventually.equal(
                            "the failover starts",
                            "OK",
                            () -> TestClient.text(sentinel.port(), "SENTINEL", "FAILOVER", Deployment.MASTER));
                    Eventually.match(
                            "the new role is saved", () -> configuration(first), text -> text.contains("replicaof"));
                },
                first.address(),
                "--from",
                source.address(),
                "--follow");

        for (Node server : targets.servers()) {
            assertFalse(configuration(server).contains("import-mode yes"), server.address());
        }
    }

    @Test
    void aRefusedRewriteIsPrinted() throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        ToolRun tool = runImport(
                0,
                "[4/5]",
                (_, _) -> send(target, "CONFIG REWRITE;ACL SETUSER default -config|rewrite"),
                target.address(),
                "--from",
                source.address());

        send(target, "ACL SETUSER default +@all");
        tool.follow("keep import mode off after a restart");
        assertFalse(configuration(target).contains("import-mode yes"));
    }

    @Test
    void aScanEndsTheImportModeOfAKilledRun() throws IOException {
        Node source = sources.startServer();
        Node target = targets.startServer();
        send(target, "CONFIG SET import-mode yes");

        runImport(0, target.address(), "--from", source.address(), "--scan", "--replace");

        Side.of(target).assertNoImportMode();
    }

    @Test
    void aScanOfAReplicaDistinguishesExpiryFromWrites() throws IOException {
        Node master = sources.startGroup(1);
        Node replica = sources.servers().getLast();
        Node target = targets.startServer();
        Object[] arguments = {target.address(), "--from", replica.address(), "--scan", "--replace"};
        send(master, "DEBUG SET-ACTIVE-EXPIRE 0;SET k 1;SET expired 1 PX 1");

        runImport(
                0,
                "Saving",
                (_, _) -> {
                    send(master, "EXISTS expired");
                    replica.awaitSynced(master);
                },
                arguments);

        assertCopied(master, target);
        assertPrinted(runImport(3, "Saving", (_, _) -> send(master, "INCR k"), arguments), "still takes writes");
    }

    private static String configuration(Node node) throws IOException {
        return Files.readString(Path.of(node.info("server", "config_file")));
    }
}
