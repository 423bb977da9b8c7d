package dev.vedette.topology.quorum;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Endpoint;

/** An input of {@link QuorumRules}. */
public sealed interface QuorumEvent {

    /** A committed map. Ignored unless {@link QuorumState#accepts} it. */
    record MapReceived(ClusterMap map) implements QuorumEvent {}

    /** Replaces the map without any check, when a lone node joins a cluster or is reset. */
    record MapAdopted(ClusterMap map) implements QuorumEvent {}

    /** A direct replica has sent an acknowledgement, on a link that it opened in this epoch. */
    record Acked(Copy copy, long epoch, Mark mark) implements QuorumEvent {
        /** Acknowledges an offset, and no confirmation. */
        public Acked(Copy copy, long epoch, long offset) {
            this(copy, epoch, new Mark(offset, 0));
        }
    }

    record LinkClosed(Copy copy) implements QuorumEvent {}

    /** The node may be about to hold less than it acknowledged. Apply this before any data is removed. */
    record CopyReplaced(String copyId) implements QuorumEvent {}

    /** From now on, ignore this cluster's maps of an earlier generation. The caller stores the fence with the map. */
    record Fenced(long generation) implements QuorumEvent {}

    record EndpointChanged(Endpoint endpoint) implements QuorumEvent {}

    /** Time has passed or the stream has grown. Needed at least every 100 ms while a reply waits. */
    record Tick() implements QuorumEvent {}
}
