package dev.vedette.controller;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import io.vertx.core.Future;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A process's part in the Raft group that replicates the map. A member starts as a spare, and becomes a voter through {@link #found} or when a
 * leader adds it. No method blocks.
 */
public interface Log {
    /**
     * Opens the directory, and resumes voting if it holds a group. Unusable files give the role FAILED.
     *
     * @param changed called when the map or the status has changed
     */
    Future<Void> open(Runnable changed);

    Path directory();

    /** Sets the address that this member announces. */
    void setAddress(String address);

    /** Describes this member. Its id is empty until the log is open, and changes when it leaves a group or loses its files. */
    Identity identity();

    /** Returns the newest committed map that this voter knows, or null. After a restart it may be older than before. */
    @Nullable
    ClusterMap map();

    VoterStatus status();

    /** Queries the member at an address. If it is a voter of this group that has moved, its new address is adopted. */
    Future<Identity> identify(String address);

    /**
     * Starts a group whose founding names this member; the first leader also reaches founders that missed this call. Idempotent. A newer
     * generation of the same cluster replaces the member's group. Fails if the member belongs to any other group.
     */
    Future<Void> found(Founding founding);

    /** Commits a change through the leader. After a failure, the change may still be committed. */
    Future<Verdict> propose(MapChange change);

    /** Adds a spare, removes a voter, or does both in one step. Idempotent. The map's voters follow shortly afterwards. */
    Future<Void> changeVoters(@Nullable Voter add, @Nullable String removeId);

    /** Starts an election without a timeout or a pre-vote. Does nothing unless this voter still follows the leader of this term. */
    void campaign(long term);

    /**
     * Lengthens the periods of Raft's heartbeats and timeouts, or restores them. All voters must make the same call within about a second,
     * and must detect a lost leader by other means meanwhile.
     */
    void rest(boolean resting);

    /** Makes another voter the leader. Fails on a follower. */
    Future<Void> transferLeadership(String voterId);

    /** Stops leading and voting without touching the disk, and shows the reason in the status. Null resumes voting. */
    void suspend(@Nullable String reason);

    /** Deletes this member's group and makes it a spare with a new id. The other voters are not notified. */
    Future<Void> leave();

    /** Stops the member, and keeps its directory. */
    Future<Void> close();
}
