package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Directories;
import dev.vedette.file.Disk;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Program;
import dev.vedette.testkit.filesystem.FaultyDisk;
import dev.vedette.testkit.filesystem.FaultyDisk.Fault;
import dev.vedette.testkit.filesystem.FaultyFileSystem;
import dev.vedette.testkit.filesystem.StoredFileContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter keeps its files and its promises whichever write, rename or fsync fails, and works again once the disk does. */
class DiskFaultsIT {

    @ParameterizedTest
    @CsvSource({
        "follower, ENOSPC",
        "follower, EIO",
        "follower, LASTING_EIO",
        "leader, ENOSPC",
        "leader, EIO",
        "leader, LASTING_EIO"
    })
    void aVoterSurvivesAFaultAtEveryOperation(String role, Fault first, @TempDir Path home) throws IOException {
        Program.Result result = Program.java(Sweep.class, FaultyFileSystem.JVM_OPTION, "-XX:TieredStopAtLevel=1")
                .env("FIRST_FAULT", first.name())
                .env("ROLE", role)
                .in(home)
                .run();
        assertEquals(0, result.status(), result.output());
    }

    @Test
    void aVoteThatAnEarlierReleaseEmptiedIsNotGivenAgain(@TempDir Path home) throws IOException {
        try (ScriptedFollower voter = new ScriptedFollower(home)) {
            for (Disk.Task step : voter.script().subList(0, 3)) {
                step.run();
            }
            assertTrue(voter.grantsVote("a", 1_000_000));
            Files.delete(voter.file("current/raft-meta.conf.copy"));
            Files.write(voter.file("current/raft-meta"), new byte[0]);

            voter.restart();

            voter.assertPromisesKept();
            assertFalse(voter.grantsVote("b", 1_000_000));
            assertTrue(voter.grantsVote("b", Long.MAX_VALUE / 2));
        }
    }

    @Test
    void aMembershipThatAnEarlierReleaseEmptiedIsTakenFromTheLog(@TempDir Path home) throws IOException {
        try (ScriptedFollower running = new ScriptedFollower(home.resolve("running"));
                ScriptedFollower voter = new ScriptedFollower(home.resolve("killed"))) {
            for (Disk.Task step : running.script().subList(0, 4)) {
                step.run();
            }
            Directories.delete(home.resolve("killed"));
            TestGroup.copy(home.resolve("running"), home.resolve("killed"));
            Files.delete(voter.file("current/raft-meta.conf.copy"));
            Files.write(voter.file("current/raft-meta.conf"), new byte[0]);

            voter.restart();

            assertEquals(4, voter.replica().status().voters().size());
        }
    }

    /** Runs in a JVM of its own, because Ratis uses the default file system. */
    static final class Sweep {
        /** Ratis takes up to a second to stop, so the rounds mostly wait. */
        private static final int THREADS = 48;

        private Sweep() {}

        /** {@code FIRST_FAULT} is the fault of the first operation. The further operations get the other faults in turn. */
        static void main() throws IOException, InterruptedException {
            int operations = round(Path.of("sound"), Integer.MAX_VALUE / 2, Fault.EIO);
            assertTrue(operations > 50, "Ratis bypasses the faulty disk");
            int first = Fault.valueOf(System.getenv("FIRST_FAULT")).ordinal();
            List<Future<?>> rounds = new ArrayList<>();
            ExecutorService threads = Executors.newFixedThreadPool(THREADS);
            for (int i = 0; i < operations; i++) {
                int operation = i;
                Fault fault = Fault.values()[(first + i) % Fault.values().length];
                rounds.add(threads.submit(() -> round(Path.of(fault + "-" + operation), operation, fault)));
            }
            threads.shutdown();
            boolean finished = threads.awaitTermination(100, TimeUnit.SECONDS);
            List<Throwable> failures = rounds.stream()
                    .filter(round -> round.state() == Future.State.FAILED)
                    .map(Future::exceptionNow)
                    .toList();
            failures.forEach(System.out::println);
            if (!finished) {
                Thread.getAllStackTraces()
                        .forEach((thread, stack) -> System.out.println(thread + " " + List.of(stack)));
            }
            System.exit(finished && failures.isEmpty() ? 0 : 1);
        }

        /** Returns the number of the script's operations. */
        private static int round(Path directory, int operation, Fault fault) throws IOException {
            FaultyDisk disk = FaultyFileSystem.mount(directory);
            disk.neverTear("acknowledged");
            try (ScriptedVoter voter = System.getenv("ROLE").equals("leader")
                    ? new ScriptedLeader(disk.root())
                    : new ScriptedFollower(disk.root())) {
                int start = disk.operations();
                disk.fail(operation, fault, operation);
                for (Disk.Task step : voter.script()) {
                    try {
                        step.run();
                    } catch (IOException reported) {
                        recover(voter, disk);
                        step.run();
                    }
                }
                int operations = disk.operations() - start;
                disk.heal();
                voter.assertPromisesKept();
                assertEquals(List.of(), StoredFileContract.exposed(disk.root()));
                return operations;
            } catch (IOException | RuntimeException | AssertionError failure) {
                throw new AssertionError("operation " + operation + ", " + disk + ": " + failure, failure);
            }
        }

        private static void recover(ScriptedVoter voter, FaultyDisk disk) throws IOException {
            restart(voter);
            disk.heal();
            // After some errors, Ratis stops itself and holds its directory's lock for a few more seconds.
            Eventually.equal("the voter runs again", true, () -> restart(voter));
            voter.assertPromisesKept();
        }

        /** Returns whether the voter runs. */
        private static boolean restart(ScriptedVoter voter) {
            try {
                voter.restart();
                return true;
            } catch (IOException stillFailing) {
                if (voter.state().damaged()) {
                    throw new Eventually.Hopeless(stillFailing.toString());
                }
                return false;
            }
        }
    }
}
