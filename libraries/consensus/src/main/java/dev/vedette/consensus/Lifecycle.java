package dev.vedette.consensus;

import dev.vedette.file.FileErrors;
import dev.vedette.topology.Founding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Moves a member between being a spare and voting in a group, and keeps its directory in step. Methods block and run
 * one at a time.
 *
 * <p>Invariant: an id is never used in a group without all the Raft files that were written under it. Leaving a group
 * and finding damage both draw a new id. Only a move to a newer generation, which is another group, keeps the id.
 */
final class Lifecycle {

    /**
     * The member's current state.
     *
     * @param founding null for a spare
     * @param replica null for a spare, and while Ratis cannot run
     * @param damaged true if the files belong to a retired id; {@code id} is then stored nowhere
     */
    record State(
            String id,
            @Nullable Founding founding,
            String groupId,
            @Nullable RaftReplica replica,
            @Nullable String error,
            boolean damaged) {

        static State spare(String id) {
            return new State(id, null, "", null, null, false);
        }
    }

    private final VoterDirectory directory;
    private final Function<String, CarrierRpc.Sender> senders;
    private final DirectorySync.Call fsync;
    private final Runnable changed;
    private final long electionTimeoutMs;
    private volatile State state = State.spare("");
    private boolean closed;

    /**
     * Creates the lifecycle without touching the directory.
     *
     * @param senders returns the sender for a group id
     * @param changed called on any thread when the map or the status may have changed
     */
    Lifecycle(
            Path directory,
            long electionTimeoutMs,
            Function<String, CarrierRpc.Sender> senders,
            DirectorySync.Call fsync,
            Runnable changed) {
        this.fsync = fsync;
        this.directory = new VoterDirectory(directory);
        this.senders = senders;
        this.changed = changed;
        this.electionTimeoutMs = electionTimeoutMs;
    }

    /** Returns the current state. Does not block. */
    State state() {
        return state;
    }

    /** Loads the directory and starts Ratis, or restarts it. A failure is recorded in the state. */
    synchronized void open() {
        if (closed || state.damaged()) {
            return;
        }
        VoterDirectory.Stored stored = new VoterDirectory.Stored(state.id(), state.founding());
        try {
            stop();
            if (stored.founding() == null) {
                stored = directory.load();
            }
            Founding founding = stored.founding();
            if (founding == null) {
                state = State.spare(stored.id());
            } else {
                run(stored.id(), founding, newReplica(stored.id(), founding, false));
            }
        } catch (DamagedFileException damage) {
            String newId = VoterDirectory.Stored.newSpare().id();
            state = new State(newId, stored.founding(), "", null, damage.getMessage(), true);
        } catch (IOException failure) {
            state = new State(stored.id(), stored.founding(), "", null, unusable(FileErrors.describe(failure)), false);
        }
    }

    /** Returns the message for an I/O error that the operator can fix. */
    String unusable(String reason) {
        return "Cannot use the Raft directory " + directory.path() + ": " + reason
                + ". This voter does not vote until that is fixed; check the disk's free space and permissions";
    }

    /** Starts voting in the group, as a founder or as a voter that the leader is about to add. Idempotent. */
    synchronized void enter(Founding founding, String expectedId) throws IOException {
        State old = state;
        Founding current = old.founding();
        if (closed || !old.id().equals(expectedId)) {
            throw new ConsensusException("voter " + expectedId + " no longer exists");
        }
        if (current != null && !old.damaged()) {
            if (current.groupId().equals(founding.groupId())) {
                return;
            }
            if (!current.clusterId().equals(founding.clusterId())) {
                throw new ConsensusException("this voter belongs to cluster " + current.clusterId()
                        + " and cannot join cluster " + founding.clusterId());
            }
            if (current.map().generation() >= founding.map().generation()) {
                throw new ConsensusException("this voter already belongs to generation "
                        + current.map().generation() + " of the voters' group");
            }
        }
        if (old.equals(State.spare(old.id()))) {
            directory.deleteGroups();
        } else {
            reset(old.id());
        }
        RaftReplica replica = newReplica(old.id(), founding, true);
        try {
            // From here on, missing Raft files count as damage. The replica has had no contact with a peer yet.
            directory.save(new VoterDirectory.Stored(old.id(), founding));
        } catch (IOException failure) {
            replica.close();
            throw failure;
        }
        run(old.id(), founding, replica);
    }

    /** Deletes the group and becomes a spare with a new id, unless the id is no longer the expected one. */
    synchronized void leave(String expectedId) throws IOException {
        if (!closed && state.id().equals(expectedId)) {
            reset(VoterDirectory.Stored.newSpare().id());
        }
    }

    private void reset(String id) throws IOException {
        stop();
        if (state.damaged()) {
            directory.setAside();
        }
        directory.save(new VoterDirectory.Stored(id, null));
        state = State.spare(id);
        directory.deleteGroups();
    }

    synchronized void close() throws IOException {
        closed = true;
        stop();
    }

    private RaftReplica newReplica(String id, Founding founding, boolean fresh) throws IOException {
        CarrierRpc.Sender sender = senders.apply(founding.groupId());
        return new RaftReplica(directory.path(), id, founding, fresh, electionTimeoutMs, sender, fsync, changed);
    }

    private void run(String id, Founding founding, RaftReplica replica) {
        state = new State(id, founding, founding.groupId(), replica, null, false);
        replica.transport.open();
    }

    private void stop() throws IOException {
        State old = state;
        RaftReplica replica = old.replica();
        if (replica != null) {
            String failure = replica.failure();
            state = new State(
                    old.id(), old.founding(), old.groupId(), null, failure == null ? null : unusable(failure), false);
            replica.close();
        }
    }
}
