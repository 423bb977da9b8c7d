package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Disk;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter keeps its files and its promises whichever write, rename or fsync fails, and works again once the disk does. */
class DiskFaultsIT {

    @Test
    void aVoterSurvivesAFaultAtEveryOperation(@TempDir Path home) throws IOException {
        Program.Result result = Program.java(Sweep.class, FaultyFileSystem.JVM_OPTION, "-XX:TieredStopAtLevel=1")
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

    /** Runs in a JVM of its own, because Ratis uses the default file system. */
    static final class Sweep {
        /** Ratis takes up to a second to stop, so the rounds mostly wait. */
        private static final int THREADS = 48;

        private Sweep() {}

        static void main() throws IOException, InterruptedException {
            int operations = round(Path.of("sound"), Integer.MAX_VALUE / 2, Fault.EIO);
            assertTrue(operations > 50, "Ratis bypasses the faulty disk");
            List<Future<?>> rounds = new ArrayList<>();
            try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
                for (int i = 0; i < operations; i++) {
                    int operation = i;
                    for (Fault fault : Fault.values()) {
                        rounds.add(threads.submit(() -> round(Path.of(fault + "-" + operation), operation, fault)));
                    }
                }
            }
            int failures = 0;
            for (Future<?> round : rounds) {
                try {
                    round.get();
                } catch (ExecutionException failed) {
                    failures++;
                    System.out.println(failed.getCause());
                }
            }
            System.out.println(failures + " of " + rounds.size() + " rounds failed");
            System.exit(failures == 0 ? 0 : 1);
        }

        /** Returns the number of the script's operations. */
        private static int round(Path directory, int operation, Fault fault) throws IOException {
            FaultyDisk disk = FaultyFileSystem.mount(directory);
            try (ScriptedFollower voter = new ScriptedFollower(disk.root())) {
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

        private static void recover(ScriptedFollower voter, FaultyDisk disk) throws IOException {
            try {
                voter.restart();
            } catch (IOException stillFailing) {
                assertFalse(voter.state().damaged(), stillFailing.getMessage());
            }
            disk.heal();
            voter.restart();
            voter.assertPromisesKept();
        }
    }
}
