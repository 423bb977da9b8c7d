package dev.vedette.system.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.system.inprocess.InProcess;
import dev.vedette.system.nodes.NodeGroup;
import dev.vedette.system.types.Sample;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.RunningProgram;
import dev.vedette.testkit.TestClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A group archives to a real S3 server through faults in a seeded order. {@code -Dvedette.sample} varies the seed. */
@CpuHeavy
@Needs(Need.SEAWEEDFS)
class ContinuousBackupIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final long SEED = Long.getLong("vedette.sample", 1);

    /** More than one part of an upload. */
    private static final int LARGE_BYTES = 17 << 20;

    private final Random random = new Random(SEED);
    private final Path root;
    private final NodeGroup group;
    private final UnreliableS3 s3;
    private final Deployment plain;
    private String target = "";

    ContinuousBackupIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws IOException {
        this.root = root;
        group = new NodeGroup(root, "127.0.61");
        group.environment = UnreliableS3.CREDENTIALS;
        s3 = new UnreliableS3(root.resolve("s3"));
        plain = InProcess.deployment(Files.createDirectory(root.resolve("plain")));
    }

    @AfterEach
    void close() throws IOException {
        group.close();
        s3.close();
        plain.close();
    }

    @Test
    void everyRestoredSecondEqualsTheAcknowledgedHistory() throws Exception {
        for (int node : NODES) {
            group.start(node, NODES, "--no-console");
        }
        Node reference = plain.startServer("enable-debug-command yes");
        Node restored = plain.startServer("enable-debug-command yes");
        group.awaitHealthy();
        target = s3.address("prod");
        byte[] large = new byte[LARGE_BYTES];
        random.nextBytes(large);
        try (TestClient model = new TestClient(reference.port());
                TestClient master = connect()) {
            for (TestClient client : List.of(model, master)) {
                Sample.createAll(client, "");
                assertFalse(client.call(ByteText.bytes("SET"), ByteText.bytes("large"), large)
                        .isError());
            }
        }
        assertTrue(group.group(4, 1, "set", "backup-to", target.replace("//bucket", "//bucket:x"))
                .contains("credentials"));
        group.group(0, 1, "set", "backup-to", target);
        long first = Eventually.match("a restorable time", this::restorableSecond, second -> second > 0);
        try (StepWriter writer = new StepWriter(group)) {
            long last = injectFaults(writer);
            writer.stop();
            Eventually.match("the archive has the last step", this::restorableSecond, second -> second >= last);
            String shard = fillFirstPage();
            String listing = tool(0, "restore", target, "--list");
            assertTrue(listing.matches("Group \\w+\n  Restorable from \\S+ to \\S+\n"), listing);
            int applied = 0;
            for (long second : LongStream.concat(random.longs(3, first, last), LongStream.of(last - 1))
                    .sorted()
                    .toArray()) {
                tool(
                        0,
                        "restore",
                        target,
                        "--until",
                        second,
                        "-p",
                        restored.port(),
                        "--yes",
                        "--no-backup",
                        "--allow-memory-only");
                int count = Integer.parseInt(TestClient.text(restored.port(), "INCRBY", StepWriter.COUNTER, "0"));
                writer.assertPossible(count, second);
                try (TestClient model = new TestClient(reference.port())) {
                    while (applied < count) {
                        model.pipeline(StepWriter.transaction(++applied));
                    }
                    model.call("INCRBY", StepWriter.COUNTER, "0");
                }
                assertEquals(digest(reference), digest(restored), "seed " + SEED + ", step " + count);
            }
            assertDamageIsNamed(shard, restored);
        }
        assertTrue(s3.throttled.get() > 0 && s3.lostReplies.get() > 0);
    }

    /** Returns a second after the last fault, up to which all steps are confirmed. */
    private long injectFaults(StepWriter writer) throws Exception {
        List<Callable<?>> faults = new ArrayList<>(List.<Callable<?>>of(this::killMaster, this::killAll, () -> {
            s3.down = true;
            Eventually.match(
                    "the master reports the outage",
                    () -> masterInfo("backup_problem"),
                    text -> text.contains("cannot"));
            writer.awaitProgress();
            killMaster();
            writer.awaitProgress();
            s3.down = false;
            return null;
        }));
        Collections.shuffle(faults, random);
        for (Callable<?> fault : faults) {
            writer.awaitProgress();
            fault.call();
            Eventually.equal("all copies are in sync", "3", () -> masterInfo("quorum_in_sync_count"));
        }
        long last = Instant.now().getEpochSecond() + 1;
        Eventually.match("that second has passed", () -> Instant.now().getEpochSecond(), now -> now > last);
        writer.awaitProgress();
        return last;
    }

    private RunningProgram killMaster() throws IOException {
        int master;
        try (TestClient client = connect()) {
            master =
                    Integer.parseInt(client.text("CLIENT", "INFO").replaceAll("(?s).*laddr=[\\d.]+\\.(\\d+):.*", "$1"));
        }
        group.stop(master, "KILL");
        return group.restart(master);
    }

    private List<Integer> killAll() throws IOException {
        for (int node : NODES) {
            group.signal(node, "KILL");
        }
        for (int node : NODES) {
            group.awaitExit(node);
            group.restart(node);
        }
        return NODES;
    }

    /** Adds foreign files that sort first, so that the archive's own are on the second page of a listing. Returns their directory. */
    private String fillFirstPage() throws IOException {
        String groupDirectory = "prod/" + s3.list("prod").getFirst();
        String shard = groupDirectory + "/" + s3.list(groupDirectory).getLast();
        for (int number = 0; number < 1000; number++) {
            s3.put(shard + "/0-foreign-" + number, "");
        }
        return shard;
    }

    private void assertDamageIsNamed(String shard, Node restored) throws IOException {
        group.close();
        assertTrue(tool(0, "check", target).contains("OK: "));
        List<String> segments =
                s3.list(shard).stream().filter(name -> name.endsWith(".aof")).toList();
        String snapshot = s3.list(shard).stream()
                .filter(name -> name.endsWith(".rdb"))
                .findFirst()
                .orElseThrow();
        String before = digest(restored);
        s3.put(shard + "/" + snapshot, "garbage");
        String second = snapshot.replaceAll("(....)(..)(..)T(..)(..)(..)Z.*", "$1-$2-$3T$4:$5:$6Z");
        assertTrue(tool(1, "restore", target, "--until", second, "-p", restored.port(), "--yes")
                .contains(snapshot + " does not match"));
        assertEquals(before, digest(restored));
        for (String segment : segments.subList(2, segments.size() - 1)) {
            s3.delete(shard + "/" + segment);
        }
        String report = tool(1, "check", target);
        assertTrue(report.contains(snapshot) && report.contains("is missing, before"), report);
        assertTrue(tool(1, "restore", target, "-p", restored.port(), "--yes").contains("is missing, before"));
    }

    private static String digest(Node server) {
        return TestClient.text(server.port(), "DEBUG", "DIGEST");
    }

    private TestClient connect() throws IOException {
        TestClient client = new TestClient(
                new Socket(group.host(1 + ThreadLocalRandom.current().nextInt(3)), group.masterPort));
        client.call("AUTH", NodeGroup.FIRST_PASSWORD);
        return client;
    }

    private String masterInfo(String field) throws IOException {
        try (TestClient client = connect()) {
            return client.info("replication", field);
        }
    }

    private long restorableSecond() throws IOException {
        return Long.parseLong(masterInfo("backup_restorable_time"));
    }

    private String tool(int status, Object... arguments) throws IOException {
        Program.Result result = Program.bin("vedette", arguments)
                .env(UnreliableS3.CREDENTIALS)
                .in(root)
                .run();
        assertEquals(status, result.status(), result.output());
        return result.output();
    }
}
