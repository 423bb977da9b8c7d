package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code vedette.model.sequences} sequences, starting at {@code vedette.model.seed}. A seed fixes the actions but not the
 * thread timing. A failed sequence leaves its transcript and server logs in {@code target/operator-actions}.
 */
class OperatorActionsIT {

    private static final int FIRST_SEED = Integer.getInteger("vedette.model.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("vedette.model.sequences", 40);
    /** Sequences mostly wait for reconnects and retries, so several run at once. */
    private static final int THREADS = Math.min(SEQUENCES, 10);

    /** Full logs slow the servers down, so only a replay writes them. */
    private static final String LOG_LEVEL = SEQUENCES == 1 ? "notice" : "warning";

    private static final int FAILURES_MAX = 5;
    private static final Path LOGS = Path.of("target", "operator-actions").toAbsolutePath();

    @TempDir
    Path directory;

    private final AtomicInteger started = new AtomicInteger();
    private final Map<Integer, Throwable> failures = new ConcurrentSkipListMap<>();

    @Test
    void allServersHaveTheDataThatTheManualPromises() throws Exception {
        Callable<Object> worker = () -> {
            runSequences();
            return this;
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            for (Future<Object> result : threads.invokeAll(Collections.nCopies(THREADS, worker))) {
                result.get();
            }
        }
        StringBuilder report = new StringBuilder();
        failures.forEach(
                (seed, failure) -> report.append("%nSeed %d failed: %s%n  Replay: make test-model SEED=%d%n  Logs: %s%n"
                        .formatted(seed, failure.getMessage(), seed, logsOf(seed))));
        assertTrue(failures.isEmpty(), report::toString);
        System.out.println(SEQUENCES + " sequences passed, starting at seed " + FIRST_SEED);
    }

    /** Reports a skipped test if the sequences had to leave out full disks. */
    @Test
    @Needs(Need.MOUNTS)
    void disksCanBeFilled() throws IOException {
        try (Host host = Host.create(directory)) {
            assertTrue(host.canFill());
            host.fill();
            assertTrue(host.isFull());
        }
    }

    private void runSequences() throws IOException {
        Path disks = Files.createTempDirectory(directory, "disks");
        try (Host a = Host.create(disks.resolve("a"));
                Host b = Host.create(disks.resolve("b"));
                Host c = Host.create(disks.resolve("c"))) {
            for (int i = started.getAndIncrement();
                    i < SEQUENCES && failures.size() < FAILURES_MAX;
                    i = started.getAndIncrement()) {
                runSequence(FIRST_SEED + i, a, b, c);
            }
        }
    }

    private void runSequence(int seed, Host hostA, Host hostB, Host hostC) throws IOException {
        Path logs = logsOf(seed);
        DirectoryImage.delete(logs);
        Files.createDirectories(logs);
        Random random = new Random(new SplittableRandom(seed).nextLong()); // consecutive seeds correlate in Random
        Settings settings = Settings.random(random);
        List<String> transcript = new ArrayList<>(List.of(settings.toString()));
        try (Server a = new Server(hostA, logs.resolve("a"), LOG_LEVEL);
                Server b = new Server(hostB, logs.resolve("b"), LOG_LEVEL);
                Server c = new Server(hostC, logs.resolve("c"), LOG_LEVEL)) {
            Group group = new Group(List.of(
                    new Member("a", hostA, a, settings, transcript::add),
                    new Member("b", hostB, b, settings, transcript::add),
                    new Member("c", hostC, c, settings, transcript::add)));
            new Operator(group, settings, random, transcript::add).run();
        } catch (Exception | AssertionError failure) {
            failures.put(seed, failure);
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            transcript.add(trace.toString());
            Files.write(logs.resolve("transcript"), transcript);
            return;
        }
        Eventually.holds("the logs are deleted", () -> DirectoryImage.delete(logs));
    }

    private static Path logsOf(int seed) {
        return LOGS.resolve("seed-" + seed);
    }
}
