package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore in place while other clients use the target. */
class BusyTargetIT {

    private static final String WAIVER = "--allow-incomplete";

    @Test
    void toleratesWritesOnlyOnRequestAndNoFlush(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node source = servers.start(Maker.REDIS);
            TestClient.text(source.port(), "SET", "k", "v");
            TestClient.text(source.port(), "SAVE");
            for (Maker maker : Maker.values()) {
                int port = servers.start(maker, "databases 1").port();
                Object[] restore = {"restore", source.file("dump.rdb"), "-p", port, "--yes", "--no-backup"};

                String unproved =
                        sending("[5/5]", port, "DEL k").expect(3, restore).output();
                assertTrue(unproved.contains("NOT COMPARED") && unproved.contains(WAIVER), unproved);
                assertTrue(sending("[5/5]", port, "DEL k")
                        .expect(0, List.of(restore), WAIVER)
                        .printed("Warning: the target is in use"));
                sending("[5/5]", port, "DEL other", "FLUSHALL").expect(1, List.of(restore), WAIVER);
                sending("Compared", port, "FLUSHALL").expect(1, List.of(restore), WAIVER);
            }
        }
    }

    @Test
    void aWriteOnlyUserFindsDifferencesInASnapshot(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node source = servers.start(Maker.REDIS);
            TestClient.text(source.port(), "MSET", "a", "v", "b", "v", "c", "v", "d", "v");
            TestClient.text(source.port(), "SAVE");
            int port = servers.start(Maker.REDIS, "databases 1", "repl-diskless-sync-delay 0")
                    .port();
            TestClient.text(port, "ACL", "SETUSER", "default", "resetkeys", "%W~*");
            Object[] restore = {"restore", source.file("dump.rdb"), "-p", port, "--yes", "--no-backup"};

            ToolRun.succeed(restore);
            String output = sending("[5/5]", port, "DEL a", "SET b other", "SET c v EX 9999", "SET e v", "SWAPDB 0 0")
                    .expect(1, restore)
                    .output();
            assertTrue(output.contains("4 keys, 1 missing, 1 extra, 2 different"), output);
        }
    }

    @Test
    void keysThatOneCommandDeletesAreReportedAsNotCompared(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.REDIS, "databases 1");
            List<Object> restore = restoreOfOwnDump(server, directory);
            int port = server.port();
            String keys = IntStream.range(0, 50).mapToObj(i -> " key:" + i).collect(Collectors.joining());

            String output = sending("[5/5]", port, "DEL" + keys)
                    .expect(0, restore, "--no-backup", WAIVER)
                    .output();
            assertTrue(output.contains("in 50 keys") && output.contains("NOT COMPARED"), output);
            // One write to a single key cannot explain two differences.
            sending("[5/5]", port, "INCR n", "DEBUG POPULATE 1 stray").expect(1, restore, "--no-backup");
        }
    }

    @Test
    void aUserWhoMayOnlyWriteMustWaiveTheBackupAndTheComparison(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.REDIS, "databases 1");
            List<Object> restore = restoreOfOwnDump(server, directory);
            TestClient.text(server.port(), "SET", "key:7", "changed");
            TestClient.text(server.port(), "ACL", "SETUSER", "default", "-@read", "-psync", "-sync");

            for (List<String> waiver : List.of(List.of(WAIVER, "--no-backup"), List.of("--no-backup", WAIVER))) {
                String refusal = new ToolRun(false, ToolRun.FINISH)
                        .expect(ToolRun.REFUSED, restore, waiver.getFirst())
                        .output();
                assertTrue(refusal.contains("pass " + waiver.getLast()), refusal);
            }
            assertEquals("changed", TestClient.text(server.port(), "GETDEL", "key:7"));
            String output = new ToolRun(false, ToolRun.FINISH)
                    .expect(0, restore, "--no-backup", WAIVER)
                    .output();
            assertTrue(output.contains("NOT COMPARED"), output);
            assertEquals("value:7", TestClient.text(server.port(), "GETDEL", "key:7"));
        }
    }

    @Test
    void unrelatedCommandsExplainNoDifference(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.REDIS, "databases 1");
            int port = server.port();
            // The restore itself sends UNLINK and RENAME for this value, which take several keys.
            TestClient.text(port, "SETRANGE", "large", "2000000", "x");
            TestClient.text(port, "CONFIG", "SET", "client-query-buffer-limit", "1mb");
            TestClient.text(port, "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() end)");
            List<Object> restore = restoreOfOwnDump(server, directory);
            sending("[5/5]", port, "INCR n").expect(0, restore, "--no-backup", WAIVER);
            sending("[5/5]", port, "INCR n", "DEBUG POPULATE 50 stray").expect(1, restore, "--no-backup");
            sending("[5/5]", port, "DEL other", "FUNCTION DELETE l").expect(1, restore, "--no-backup");
        }
    }

    @Test
    void anUndoToleratesNoFlushEither(@TempDir Path directory) throws IOException {
        try (Servers servers = new Servers(directory)) {
            int source =
                    servers.start(Maker.REDIS, "repl-diskless-sync-delay 0").port();
            int target = servers.start(Maker.VEDETTE).port();
            for (int port : List.of(source, target)) {
                TestClient.text(port, "SET", "k", "v");
                TestClient.text(port, "MOVE", "k", "3");
            }
            Path backups = Files.createDirectory(directory.resolve("backups"));
            ToolRun.succeed(
                    "import",
                    "127.0.0.1:" + target,
                    "--from",
                    "127.0.0.1:" + source,
                    "--merge",
                    "--backup-dir",
                    backups);
            try (Stream<Path> kept = Files.list(backups)) {
                Object[] undo = {"restore", kept.toList().getFirst(), "--undo", "-p", target, "--yes", "--no-backup"};
                sending("[5/5]", target, "DEL other").expect(0, undo);
                sending("[5/5]", target, "DEL other", "FLUSHALL").expect(1, undo);
            }
        }
    }

    private static List<Object> restoreOfOwnDump(Node server, Path directory) throws IOException {
        TestClient.text(server.port(), "DEBUG", "POPULATE", "100");
        TestClient.text(server.port(), "SAVE");
        Path backup = Files.copy(server.file("dump.rdb"), directory.resolve("backup.rdb"));
        return List.of("restore", backup, "-p", server.port(), "--yes");
    }

    private static ToolRun sending(String lineStart, int port, String... commands) {
        return new ToolRun(false, (_, line) -> {
            if (line.startsWith(lineStart)) {
                for (String command : commands) {
                    TestClient.text(port, command.split(" ", -1));
                }
            }
        });
    }
}
