package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.inprocess.InProcess;
import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Round;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Interrupts each transfer tool at each step. Exit status 0 must mean equal data. Otherwise the target has its old data, or the
 * printed command brings that back.
 *
 * <p>By default this runs {@link Interruption#sample}. {@code vedette.transfer.cases} selects from all cases instead, with a
 * regular expression for names such as {@code IMPORT/FENCE/SIGNAL}.
 */
@CpuHeavy
@Needs(Need.REDIS)
@Order(1)
class InterruptedTransfersIT {
    private static final long SEED = Long.getLong("vedette.transfer.seed", 1);
    private static final String CASES = System.getProperty("vedette.transfer.cases", "");

    /** A short round runs every third route, so that it has a restore and a live transfer. */
    private static final List<Route> ROUTES = Stream.of(Route.values())
            .filter(route -> Round.sample(List.of(0, 1, 2)).contains(route.ordinal() % 3))
            .toList();

    /** A route stops after this many failures, because each one needs new servers. */
    private static final int FAILURES_MAX = 4;

    @TempDir
    Path directory;

    private final List<String> failures = new CopyOnWriteArrayList<>();

    /** The routes run concurrently, because the tools mostly wait. */
    @Test
    void successMeansEqualDataAndAFailureLosesNothing() throws Exception {
        assertTrue(ROUTES.stream().anyMatch(route -> !cases(route).isEmpty()), "no case matches " + CASES);

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> routes = new ArrayList<>();
            for (Route route : ROUTES) {
                routes.add(threads.submit(() -> run(route)));
            }
            for (Future<?> route : routes) {
                route.get();
            }
        }
        assertEquals(List.of(), failures, "replay with: make test-interruptions SEED=" + SEED + " CASES=name");
    }

    private static List<Interruption> cases(Route route) {
        return CASES.isEmpty()
                ? Interruption.sample(route, SEED)
                : Interruption.all(route, SEED).stream()
                        .filter(each ->
                                Pattern.compile(CASES).matcher(each.toString()).find())
                        .toList();
    }

    private void run(Route route) {
        Iterator<Interruption> remaining = cases(route).iterator();
        for (int i = 0; i < FAILURES_MAX && remaining.hasNext(); i++) {
            Path home = directory.resolve(route + "-" + i);
            try (Deployment servers = route.isClusterCommand() && !route.importsAllDatabases()
                    ? new Deployment(home)
                    : InProcess.deployment(home)) {
                runUntilFailure(remaining, route.startSource(servers), route.startTarget(servers), home);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private void runUntilFailure(Iterator<Interruption> remaining, Side source, Side target, Path home)
            throws IOException {
        while (remaining.hasNext()) {
            Interruption interruption = remaining.next();
            // The name checks the quoting of the printed commands.
            Trial trial = new Trial(interruption, source, target, Files.createTempDirectory(home, "trial's files "));
            long startNanos = System.nanoTime();
            try {
                int status = trial.run();
                System.out.println(interruption + ": exit status " + status + ", "
                        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) + " ms");
            } catch (AssertionError | IOException | RuntimeException failure) {
                System.out.println(interruption + " FAILED: " + failure + "\n"
                        + trial.output().indent(4));
                failures.add(interruption + ": "
                        + failure.toString().lines().findFirst().orElseThrow());
                return;
            }
        }
    }
}
