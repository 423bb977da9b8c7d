package dev.vedette.consensus;

import static dev.vedette.consensus.TestGroup.addSlot;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.controller.VoterStatus;
import dev.vedette.file.Disk;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.Founding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** The only voter of its group. It elects itself and commits changes, which no other disk then has. */
final class ScriptedLeader extends ScriptedVoter {

    private static final long ELECTION_MS = 300;

    private final Founding founding = new Founding(Map.of(ID, ID), TestGroup.firstMap("cluster"));
    private long committedVersion;
    private long leadingTerm;

    ScriptedLeader(Path directory) throws IOException {
        super(directory, ELECTION_MS);
    }

    @Override
    List<Disk.Task> script() {
        return List.of(
                () -> lifecycle.enter(founding, ID),
                () -> commit(0),
                () -> commit(1),
                this::restart, // takes a snapshot, and starts another term and segment
                () -> commit(2));
    }

    private void commit(int slot) throws IOException {
        RaftReplica replica = replica();
        Future<?> verdict;
        do { // A pause of the JVM deposes the leader.
            awaitOrFailure(replica, "it leads", () -> replica.status().role() == VoterStatus.Role.LEADER);
            leadingTerm = replica.status().term();
            verdict = replica.propose(Payloads.write(addSlot(slot)));
            awaitOrFailure(replica, "slot " + slot + " has a verdict", verdict::isDone);
        } while (verdict.state() != Future.State.SUCCESS);
        committedVersion = replica.map().version();
    }

    private static void awaitOrFailure(RaftReplica replica, String description, BooleanSupplier condition)
            throws IOException {
        Eventually.holds(description, () -> assertTrue(condition.getAsBoolean() || !replica.isRunning()));
        if (!condition.getAsBoolean() && !replica.isRunning()) {
            throw new IOException(replica.failure());
        }
    }

    /** Also asserts that the voter remembers its term and the changes that it has reported as committed. */
    @Override
    void assertPromisesKept() throws IOException {
        super.assertPromisesKept();
        if (committedVersion > 0) {
            RaftReplica replica = replica();
            assertTrue(replica.status().term() >= leadingTerm, "an older term");
            Eventually.holds(
                    "the changes are kept", () -> assertTrue(replica.map().version() >= committedVersion));
        }
    }
}
