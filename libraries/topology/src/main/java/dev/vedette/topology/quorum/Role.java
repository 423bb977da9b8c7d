package dev.vedette.topology.quorum;

import dev.vedette.topology.Endpoint;
import org.jspecify.annotations.Nullable;

/** What the newest map tells a data node to be. */
public sealed interface Role {

    /** The node serves no keys and follows no master, because no map has shown this start and copy in a role. */
    record Waiting() implements Role {}

    /** The node is the master. It counts only replicas that connect with this epoch. */
    record Leading(long epoch) implements Role {}

    /** The node replicates from this master, and names the epoch in its handshake. */
    record Following(long epoch, Endpoint master) implements Role {}

    /**
     * Quorum mode has been turned off, and plain replication applies again.
     *
     * @param master the last master, or null if that is this node
     */
    record Released(@Nullable Endpoint master) implements Role {}
}
