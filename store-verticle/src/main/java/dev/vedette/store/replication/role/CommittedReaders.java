package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.Session;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Passes a master's committed offset to the replication verticle, while a continuous backup or a standby reads its stream. */
public final class CommittedReaders {
    /** A reader gets the commits of this time at once, so that its cost does not grow with their number. */
    private static final long BATCH_MILLIS = 25;

    private final ServerClock clock;
    private final Dataset dataset;
    private final ClientState clients;
    private final ReplicationOutbox outbox;
    private final Set<Long> sessionIds = new HashSet<>();

    /** The time of the data that each link of a standby has reported, by session ID. */
    private final Map<Long, Long> standbyMillis = new HashMap<>();

    private long sentOffset;

    public CommittedReaders(ServerClock clock, Dataset dataset, ClientState clients, ReplicationOutbox outbox) {
        this.clock = clock;
        this.dataset = dataset;
        this.clients = clients;
        this.outbox = outbox;
    }

    /** Call after the reader's socket has been handed over. */
    public void add(Session reader) {
        sentOffset = -1;
        if (sessionIds.add(reader.id()) && sessionIds.size() == 1) {
            clock.after(BATCH_MILLIS, this::tick);
        }
    }

    /** @param millis 0 during a full sync */
    public void standbyReported(Session reader, long millis) {
        standbyMillis.put(reader.id(), millis);
        updateStandby();
    }

    private void updateStandby() {
        standbyMillis.keySet().retainAll(sessionIds);
        dataset.control.site.standbyLinks(standbyMillis.values());
    }

    private void tick() {
        if (sessionIds.removeIf(id -> clients.registry.get(id) == null)) {
            updateStandby();
        }
        long offset = committedOffset();
        if (offset > sentOffset) {
            sentOffset = offset;
            outbox.tell(new ToReplication.Committed(offset));
        }
        if (!sessionIds.isEmpty()) {
            clock.after(BATCH_MILLIS, this::tick);
        }
    }

    /** Returns the offset up to which this master has committed its stream, or -1. Without a write quorum, a change counts at once. */
    public long committedOffset() {
        if (dataset.control.hasWriteQuorum()) {
            return clients.commits.committedOffset();
        }
        return dataset.replication.isReplica() || dataset.control.refusal() != null ? -1 : dataset.changes.offset();
    }
}
