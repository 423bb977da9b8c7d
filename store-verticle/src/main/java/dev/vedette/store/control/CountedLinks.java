package dev.vedette.store.control;

import dev.vedette.bus.local.CopyIdentity;
import dev.vedette.bus.local.ToStore.ReplicaProgress;
import dev.vedette.bus.local.ToStore.ReplicaStatus;
import dev.vedette.store.client.ClientRegistry;
import dev.vedette.store.session.Session;
import dev.vedette.topology.Copy;
import dev.vedette.topology.quorum.QuorumEvent;
import dev.vedette.topology.quorum.QuorumState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The replica links whose acknowledgements count: those opened with REPLCONF QUORUM in the epoch that this node leads. */
final class CountedLinks {

    private final ClientRegistry registry;
    private final Map<Long, Copy> copies = new HashMap<>();

    CountedLinks(ClientRegistry registry) {
        this.registry = registry;
    }

    /** Returns the event for a replica's report, or null if it does not count. */
    @Nullable
    QuorumEvent progressed(ReplicaProgress progress, QuorumState state) {
        Session session = registry.get(progress.clientId());
        CopyIdentity identity = session == null ? null : session.replica.identity;
        if (identity == null || !state.acceptsReplica(identity.clusterId(), identity.epoch())) {
            return null;
        }
        boolean online = progress.status() == ReplicaStatus.ONLINE;
        Copy copy = copies.get(progress.clientId());
        if (copy == null) {
            // A link's first report says ONLINE only after a partial resync.
            copy = new Copy(identity.nodeId(), online ? identity.copyId() : identity.nextCopyId());
            copies.put(progress.clientId(), copy);
        }
        // Offset 0 means that the replica has sent no ACK yet. The stream of a master in quorum mode is never empty.
        return online && progress.ackOffset() > 0
                ? new QuorumEvent.Acked(copy, identity.epoch(), progress.ackOffset())
                : null;
    }

    /** Returns the event for a closed link, or null if it did not count or its copy has reconnected. */
    @Nullable
    QuorumEvent closed(long clientId) {
        Copy copy = copies.remove(clientId);
        return copy == null || copies.containsValue(copy) ? null : new QuorumEvent.LinkClosed(copy);
    }

    @Nullable
    Copy copyOf(long clientId) {
        return copies.get(clientId);
    }

    /** Closes the links of an epoch that has ended. */
    void closeAll() {
        copies.clear();
        for (Session session : List.copyOf(registry.all())) {
            if (session.kind == Session.Kind.REPLICA && session.replica.identity != null) {
                session.connection().closeNow();
            }
        }
    }
}
