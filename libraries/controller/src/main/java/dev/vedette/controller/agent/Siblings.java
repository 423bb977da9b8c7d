package dev.vedette.controller.agent;

import dev.vedette.net.HostPort;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A replica's access to the replication streams of the other nodes of its shard. A callback may run at once, late or never. */
public interface Siblings {

    /**
     * The end of a node's replication stream.
     *
     * @param epoch the epoch of the node's shard in its newest map
     * @param forkOffset the last offset that also belongs to {@code previousReplid}; negative if there is no such history
     */
    record Position(long epoch, String replid, long offset, String previousReplid, long forkOffset) {}

    /** Returns the time since the master's stream last grew. Meaningful while the link is up. */
    long masterIdleMs();

    /** Postpones the commands of applications and replicas, or resumes them. */
    void postponeCommands(boolean postponed);

    /** Requests a node's position. {@code done} receives null if the request fails. */
    void query(HostPort node, String clusterId, Consumer<@Nullable Position> done);

    /**
     * Fetches the stream from this server's offset to a node's position. {@code done} receives null on failure, or else the action that
     * applies the stream, which must run between scripts.
     */
    void fetch(HostPort node, Position position, Consumer<@Nullable Runnable> done);
}
