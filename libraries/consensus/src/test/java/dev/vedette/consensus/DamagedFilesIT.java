package dev.vedette.consensus;

import static dev.vedette.consensus.TestGroup.addSlot;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.Identity;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.VoterStatus.Role;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.SlotSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter never votes with files that may have lost something. */
class DamagedFilesIT {

    @Test
    void everyDamagedFileIsReportedAndLeftUnchanged(@TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            group.found("a");
            group.commit("a", addSlot(0));
            Voter voter = group.self("a");
            group.stop("a");
            List<Path> files = files(group.directory("a"));
            assertEquals(8, files.size());
            for (Path file : files) {
                byte[] intact = Files.readAllBytes(file);
                if (file.toString().contains("log_")) {
                    // The snapshot taken at the stop covers the log; the test below has a log that is needed.
                    continue;
                }
                if (file.toString().contains("raft-meta.conf")) {
                    continue; // The file and its copy stand in for each other; see the next test.
                }
                for (byte[] damaged :
                        List.of(new byte[0], Arrays.copyOf(intact, intact.length / 3), new byte[intact.length])) {
                    if (damaged.length == 0 && file.toString().endsWith(".md5")) {
                        continue; // an unfinished snapshot, as in theRemainsOfInterruptedWritesAreRemoved
                    }
                    Files.write(file, damaged);
                    assertReported(group, file, voter);
                    assertArrayEquals(damaged, Files.readAllBytes(file));
                }
                if (!file.toString().contains("snapshot")) {
                    Files.delete(file);
                    assertReported(group, file, voter);
                }
                Files.write(file, intact);
            }
            group.start("a");
            assertEquals(voter, group.self("a"));
            group.awaitSlots("a", SlotSet.of(0, 0));
        }
    }

    @Test
    void aDamagedMembershipIsReportedUnlessItsCopyIsIntact(@TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            Path current =
                    group.directory("a").resolve(group.found("a").groupId()).resolve("current");
            Path file = current.resolve("raft-meta.conf");
            Path copy = current.resolve("raft-meta.conf.copy");
            Voter voter = group.self("a");
            group.stop("a");
            byte[] intact = Files.readAllBytes(file);
            for (byte[] damaged :
                    List.of(new byte[0], Arrays.copyOf(intact, intact.length / 3), new byte[intact.length])) {
                Files.write(file, damaged);
                Files.write(copy, damaged);
                assertReported(group, file, voter);
                assertArrayEquals(damaged, Files.readAllBytes(file));
            }
            Files.delete(file);
            assertReported(group, file, voter);

            Files.write(file, new byte[0]);
            Files.write(copy, intact);
            group.start("a");
            assertEquals(voter, group.self("a"), group.status("a").error());
            group.commit("a", addSlot(0));
        }
    }

    @Test
    void aTruncatedLogIsReportedAndTheVoterCanBeAddedAgain(@TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            group.found("a", "b", "c");
            group.commit("a", addSlot(0));
            group.awaitSlots("c", SlotSet.of(0, 0));
            Voter voter = group.self("c");
            group.stop("c");
            Path log = home;
            for (Path file : files(group.directory("c"))) {
                if (file.toString().contains("snapshot")) {
                    // After kill -9 there is no final snapshot.
                    Files.delete(file);
                } else if (file.toString().contains("log_inprogress")) {
                    log = file;
                }
            }
            byte[] intact = Files.readAllBytes(log);
            byte[] flipped = intact.clone();
            flipped[intact.length / 2] ^= 1;
            for (byte[] damaged : List.of(flipped, new byte[0], Arrays.copyOf(intact, intact.length - 1))) {
                Files.write(log, damaged);
                assertReported(group, log, voter);
                assertArrayEquals(damaged, Files.readAllBytes(log));
            }

            group.start("c");
            Identity identity = group.call("a", member -> member.identify("c"));
            assertTrue(identity.failed());
            group.call("a", member -> member.changeVoters(identity.voter(), voter.id()));
            group.awaitSlots("c", SlotSet.of(0, 0));
            assertTrue(files(group.directory("c")).stream()
                    .anyMatch(file -> file.toString().matches(".*/damaged-.*/log_inprogress.*")));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void theRemainsOfInterruptedWritesAreRemoved(int round, @TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            group.found("a");
            Voter voter = group.self("a");
            Random random = new Random(round);
            group.commit("a", addSlot(0));
            group.stop("a");
            for (Path file : files(group.directory("a"))) {
                if (file.toString().endsWith(".md5") && round < 2) {
                    Files.write(file, new byte[0]);
                } else if (file.toString().endsWith(".md5")) {
                    Files.delete(file);
                } else if (file.toString().contains("snapshot")) {
                    Files.writeString(file, "{");
                } else if (file.toString().contains("log_inprogress")) {
                    byte[] tail = new byte[1 + 40 * round];
                    random.nextBytes(tail);
                    // The disk may have written a later sector, but not the first.
                    Arrays.fill(tail, 0, round % 2 * 4, (byte) 0);
                    Files.write(file, tail, StandardOpenOption.APPEND);
                }
            }
            group.start("a");
            assertEquals(voter, group.self("a"), group.status("a").error());
            group.commit("a", addSlot(1));
            group.awaitSlots("a", SlotSet.of(0, 1));
        }
    }

    @Test
    void theLeaderExposesARolledBackVoter(@TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            group.found("a", "b", "c");
            Voter voter = group.self("c");
            group.stop("c");
            TestGroup.copy(group.directory("c"), group.directory("backup"));
            group.commit("a", addSlot(0));
            group.start("c");
            for (int slot = 1; slot <= 2; slot++) {
                group.commit("a", addSlot(slot));
                group.awaitSlots("c", SlotSet.of(0, slot));
            }
            group.stop("c");
            Files.move(group.directory("c"), group.directory("newer"));
            Files.move(group.directory("backup"), group.directory("c"));
            group.start("c");
            Eventually.match("c's new id", () -> group.self("c"), now -> !now.equals(voter));
            assertEquals(Role.FAILED, group.status("c").role());
        }
    }

    @Test
    void aNewVoterWhoseFirstBatchEndsBeforeTheCommitIndexIsNotRolledBack(@TempDir Path home) {
        try (TestGroup group = new TestGroup(home)) {
            group.found("a");
            group.commit("a", addSlot(0));
            group.start("b");
            Voter spare = group.self("b");
            group.shortenNextAppend("b");

            group.call("a", member -> member.changeVoters(spare, null).otherwiseEmpty());

            assertEquals(
                    Role.FOLLOWER, group.status("b").role(), group.status("b").error());
            group.awaitSlots("b", SlotSet.of(0, 0));
        }
    }

    @Test
    void anUnusableDirectoryIsReportedAndRetried(@TempDir Path home) throws IOException {
        try (TestGroup group = new TestGroup(home)) {
            Files.writeString(group.directory("a"), "not a directory");
            group.start("a");
            assertTrue(
                    String.valueOf(group.status("a").error())
                            .startsWith("Cannot use the Raft directory " + group.directory("a")),
                    group.status("a").error());
            Files.delete(group.directory("a"));
            Eventually.equal("a's role", Role.SPARE, () -> group.status("a").role());
        }
    }

    private static void assertReported(TestGroup group, Path file, Voter former) {
        group.start(former.address());
        VoterStatus status = group.status(former.address());
        assertEquals(Role.FAILED, status.role(), "role with a damaged " + file);
        assertTrue(String.valueOf(status.error()).contains(file + " is damaged"), status.error());
        assertNotEquals(former.id(), group.self(former.address()).id());
        group.stop(former.address());
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> Files.isRegularFile(file) && !file.endsWith("in_use.lock"))
                    .sorted()
                    .toList();
        }
    }
}
