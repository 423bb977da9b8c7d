package dev.vedette.consensus;

import static dev.vedette.consensus.TestGroup.addSlot;
import static dev.vedette.consensus.TestGroup.others;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus.Role;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import io.vertx.core.Future;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Runs real Ratis groups over an in-memory carrier. */
class ConsensusMemberIT {

    /** {@code make test-control-plane} raises this to 100,000. */
    private static final int CHANGES = Integer.getInteger("vedette.raft.changes", 8_000);

    @AutoClose
    private final TestGroup group;

    ConsensusMemberIT(@TempDir Path home) {
        group = new TestGroup(home);
    }

    private static void assertFails(String message, Executable call) {
        String actual =
                String.valueOf(assertThrows(ConsensusException.class, call).getMessage());
        assertTrue(actual.contains(message), actual);
    }

    @Test
    void commitsThroughAnyVoterAndSurvivesAnIsolatedLeaderAndARestart() {
        group.found("a", "b", "c");
        String leader = group.leader("a", "b", "c");
        String follower = others(leader).getFirst();
        group.commit(follower, addSlot(0));
        assertEquals(
                "Slot 0 is already busy",
                group.call(follower, member -> member.propose(addSlot(0))).refusal());

        // A repeat of an uncommitted change shares its log entry, so it is not refused as "already busy".
        assertEquals(
                List.of(true, true),
                group
                        .call(leader, member -> Future.all(member.propose(addSlot(7)), member.propose(addSlot(7))))
                        .<Verdict>list()
                        .stream()
                        .map(verdict -> verdict.refusal() == null)
                        .toList());
        group.commit(follower, new MapChange.DeleteSlots(SlotSet.of(7, 7)));

        group.isolate(leader);
        assertFails(
                "a majority of the 3 voters must be running",
                () -> group.call(leader, member -> member.propose(addSlot(9))));
        group.commit(follower, addSlot(1));
        group.isolate();
        group.awaitSlots(leader, SlotSet.of(0, 1));

        Voter before = group.self("a");
        group.stop("a", "b", "c");
        group.start("a", "b", "c");
        group.commit("c", addSlot(2));
        group.awaitSlots("a", SlotSet.of(0, 2));
        assertEquals(before, group.self("a"));
    }

    @Test
    void theLogStaysBoundedAndAStoppedVoterCatchesUpFromASnapshot() {
        group.found("a", "b", "c");
        group.stop("c");
        group.commit("a", addSlot(0));
        long first = group.map("a").version();
        long largest = 0;
        for (int batch = 0; group.map("a").version() - first < CHANGES; batch++) {
            int from = 1 + batch % 2 * 500;
            group.call("a", member -> {
                List<Future<?>> proposals = new ArrayList<>();
                for (int slot = from; slot < from + 250; slot++) {
                    MapChange delete = new MapChange.DeleteSlots(SlotSet.of(slot, slot));
                    proposals.add(member.propose(addSlot(slot)).eventually(() -> member.propose(delete)));
                }
                return Future.join(proposals).otherwiseEmpty();
            });
            largest = Math.max(largest, bytesIn(group.directory("a")));
        }
        System.out.println("Largest Raft directory over " + CHANGES + " changes: " + largest + " bytes");
        assertTrue(largest < 800_000);

        group.commit("a", addSlot(16_000));
        group.start("c");
        Eventually.holds("c has the newest map", () -> {
            assertEquals(group.map("a"), group.call("c", member -> Future.succeededFuture(member.map())));
        });
        group.stop("b", "c");
        group.start("c");
        group.commit("c", addSlot(16_001));
    }

    private static long bytesIn(Path directory) {
        long total = 0;
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            total += file.isDirectory() ? bytesIn(file.toPath()) : file.length();
        }
        return total;
    }

    @Test
    void aChosenVoterTakesOverByATransferOrByItsCampaign() {
        group.found("a", "b", "c");
        String first = group.leader("a", "b", "c");
        String second = TestGroup.others(first).getFirst();
        String secondId = group.self(second).id();
        group.call(
                first,
                member -> member.transferLeadership(secondId).otherwiseEmpty().map(true));
        group.leader(second);
        group.commit(second, addSlot(0));
        group.awaitSlots(first, SlotSet.of(0, 0));

        // The leader still sends heartbeats, so no timeout can explain this election.
        long term = group.status(first).term();
        group.call(first, member -> Future.succeededFuture(true).onSuccess(_ -> member.campaign(term)));
        group.leader(first);
        group.commit(first, addSlot(1));
        group.call(second, member -> Future.succeededFuture(true).onSuccess(_ -> member.campaign(term)));
        group.commit(second, addSlot(2));
        assertEquals(Role.LEADER, group.status(first).role(), "a campaign against a former leader is ignored");
    }

    @Test
    void growsFromOneVoterAndRemovesItsLeader() {
        group.found("a");
        group.commit("a", addSlot(0));
        group.start("b", "c");
        assertEquals(Role.SPARE, group.status("b").role());
        for (String name : List.of("b", "c")) {
            Voter spare = group.call("a", member -> member.identify(name)).voter();
            group.loseNextAppendReply(name);
            group.call("a", member -> member.changeVoters(spare, null));
        }
        group.awaitVoters("c", "a", "b", "c");
        group.awaitSlots("c", SlotSet.of(0, 0));

        Voter founder = group.self("a");
        group.call("b", member -> member.changeVoters(null, founder.id()));
        group.commit("b", addSlot(1));
        group.awaitVoters("c", "b", "c");
        Eventually.equal("a's role", Role.SPARE, () -> group.status("a").role());
        assertNotEquals(founder.id(), group.self("a").id());
    }

    @Test
    void aVoterThatLostItsDirectoryVotesOnlyAfterItIsAddedAgain() throws IOException {
        Founding founding = group.found("a", "b", "c");
        Voter lost = group.self("c");
        group.stop("b", "c");
        Files.move(group.directory("c"), group.directory("lost"));
        group.start("c");
        assertFails("does not name voter", () -> group.call("c", member -> member.found(founding)));
        assertFails("no leader", () -> group.call("a", member -> member.propose(addSlot(0))));

        group.start("b");
        group.commit("a", addSlot(0));
        Voter fresh = group.self("c");
        group.call("b", member -> member.changeVoters(fresh, lost.id()));
        group.stop("a");
        group.commit("c", addSlot(1));
        group.awaitSlots("c", SlotSet.of(0, 1));
    }

    @Test
    void theLeaderReachesAFounderThatMissedTheFounding() {
        group.start("a", "b", "c");
        Founding founding = group.founding(TestGroup.firstMap("cluster"), "a", "b", "c");
        group.call("a", member -> member.found(founding));
        group.call("b", member -> member.found(founding));
        group.awaitVoters("c", "a", "b", "c");

        Founding other = group.founding(TestGroup.firstMap("other"), "c");
        assertFails(
                "this voter belongs to cluster cluster and cannot join cluster other",
                () -> group.call("c", member -> member.found(other)));
    }

    @Test
    void theSurvivorsOfAReplacedGroupCannotAffectTheNewOne() {
        Founding old = group.found("a", "b", "c");
        group.commit("a", addSlot(0));
        group.awaitSlots("a", SlotSet.of(0, 0));
        group.stop("b", "c");
        Founding recovery = group.founding(group.map("a").refounded(1), "a");
        group.call("a", member -> member.found(recovery));
        group.commit("a", addSlot(1));

        group.start("b", "c");
        group.commit("b", addSlot(7));
        group.commit("a", addSlot(2));
        group.awaitSlots("a", SlotSet.of(0, 2));
        assertTrue(group.map("a").version() > group.map("b").version());
        assertFails("generation 1", () -> group.call("a", member -> member.found(old)));

        Voter survivor = group.self("b");
        group.call("a", member -> member.changeVoters(survivor, null));
        group.awaitSlots("b", SlotSet.of(0, 2));
    }

    @Test
    void electsALeaderWhenVotesAreSlow() {
        group.delayVotes(450);
        group.found("a", "b", "c");
        group.commit("a", addSlot(0));
    }

    @Test
    void aVoterIsFoundAtANewAddress() throws IOException {
        group.found("a", "b", "c");
        group.stop("c");
        Files.move(group.directory("c"), group.directory("d"));
        group.start("d");
        group.awaitVoters("d", "a", "b", "d");
    }

    @Test
    void closingLeavesNoThread() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (TestGroup inner = new TestGroup(group.directory("inner"))) {
            inner.found("a", "b", "c");
            inner.commit("b", addSlot(0));
        }
        Eventually.equal(
                "new threads",
                List.of(),
                () -> Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !before.contains(thread))
                        .map(Thread::getName)
                        .filter(name -> !name.startsWith("ForkJoinPool"))
                        .toList());
    }
}
