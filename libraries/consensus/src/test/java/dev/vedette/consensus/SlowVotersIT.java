package dev.vedette.consensus;

import static dev.vedette.consensus.TestGroup.addSlot;
import static dev.vedette.consensus.TestGroup.others;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.file.Directories;
import dev.vedette.topology.Founding;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs real Ratis groups with the default election timeout on slow disks and links. */
class SlowVotersIT {

    private static final String ON_APPEND = "RaftServerImpl.appendEntries";

    @AutoClose
    private final TestGroup group;

    SlowVotersIT(@TempDir Path home) {
        group = new TestGroup(home);
    }

    @AfterEach
    void removeInjection() {
        CodeInjectionForTesting.remove(ON_APPEND);
    }

    private static boolean blockFor(long millis) {
        return new CompletableFuture<Boolean>()
                .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS)
                .join();
    }

    /** The other tests miss a fixed timeout in the first campaign, because it only costs them another term. */
    @Test
    void ratisUsesTheVariableTimeoutFromTheFirstElection(@TempDir Path home) throws Exception {
        long hourMs = TimeUnit.HOURS.toMillis(1);
        Founding founding = new Founding(Map.of("a", "a", "b", "b"), TestGroup.firstMap("cluster"));
        CarrierRpc.Sender unanswered = (_, _, _, _, _) -> new CompletableFuture<>();
        RaftReplica replica = new RaftReplica(home, "a", founding, true, 60_000, unanswered, _ -> {}, () -> {});
        try {
            Field field = RaftReplica.class.getDeclaredField("division");
            var division = (RaftServer.Division)
                    ReflectionSupport.tryToReadFieldValue(field, replica).get();
            RatisTimeouts.install(division, () -> hourMs, false);

            Method draw = division.getClass().getDeclaredMethod("getRandomElectionTimeout");
            var timeout = (TimeDuration) Objects.requireNonNull(ReflectionSupport.invokeMethod(draw, division));
            assertTrue(timeout.toLong(TimeUnit.MILLISECONDS) >= hourMs, timeout::toString);
        } finally {
            replica.close();
        }
    }

    @Test
    void foundsAGroupAndReplacesItsLeaderWhenEveryVoteOutlastsTheElectionTimeout() {
        group.onDirectoryFsync(_ -> blockFor(1200));
        group.found("a", "b", "c");
        String leader = group.leader("a", "b", "c");
        group.isolate(leader);
        group.commit(others(leader).getFirst(), addSlot(0));
    }

    @Test
    void electsALeaderWhenTheMajorityNeedsTheOnlySlowVoter() {
        group.found("a", "b", "c");
        String leader = group.leader("a", "b", "c");
        Path slow = group.directory(others(leader).getFirst());
        group.onDirectoryFsync(directory -> blockFor(directory.startsWith(slow) ? 1500 : 0));
        group.stop(leader);
        group.commit(others(leader).getLast(), addSlot(0));
    }

    @Test
    void theLeaderStaysAndCommitsWhenAnAppendOutlastsEveryTimeout() {
        group.found("a", "b", "c");
        String leader = group.leader("a", "b", "c");
        long term = group.status(leader).term();
        CodeInjectionForTesting.put(
                ON_APPEND,
                (_, _, arguments) ->
                        ((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0 && blockFor(3500));

        long startNs = System.nanoTime();
        assertNull(group.call(leader, member -> member.propose(addSlot(0))).refusal());
        assertTrue(System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(3), "the append was not delayed");
        assertEquals(term, group.status(leader).term());
    }

    @Test
    void commitsWhenARoundTripOutlastsTheHeartbeatPeriod() {
        group.delayReplies(250);
        group.found("a", "b", "c");
        group.commit("a", addSlot(0));
    }

    @Test
    void theVoteAndTheSegmentOfACommitHaveHadADirectoryFsync() throws IOException {
        Map<Path, String> durable = new ConcurrentHashMap<>();
        group.onDirectoryFsync(directory -> durable.put(directory, voteAndSegments(directory)));
        group.found("a", "b"); // a commit needs both
        group.commit("a", addSlot(0));

        assertEquals(2, durable.size());
        for (Map.Entry<Path, String> directory : durable.entrySet()) {
            assertEquals(voteAndSegments(directory.getKey()), directory.getValue());
        }
    }

    private static String voteAndSegments(Path directory) throws IOException {
        return Files.readString(directory.resolve("raft-meta"))
                + Directories.list(directory).stream()
                        .map(file -> String.valueOf(file.getFileName()))
                        .filter(name -> name.startsWith("log_"))
                        .sorted()
                        .toList();
    }
}
