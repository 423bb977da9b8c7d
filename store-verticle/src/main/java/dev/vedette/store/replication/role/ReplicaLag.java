package dev.vedette.store.replication.role;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.controller.agent.CopyIdentity;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.Pauses;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.memory.MemoryState;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets the replicas of a quorum group finish a full sync under writes. With a fixed output limit, the sync of a large
 * dataset would start over for ever. Unless {@code client-output-buffer-limit} is set, the limit therefore grows with the
 * dataset for the duration of a sync, and writes slow down as the replica approaches it.
 * Runs on the store's event loop.
 */
public final class ReplicaLag {

    /** A smaller dataset syncs within the default limits. */
    private static final long DATA_BYTES_MIN = 64 << 20;

    private static final long CAUGHT_UP_BYTES = 4 << 20;
    private static final long TARGET_BYTES_MIN = 4 * CAUGHT_UP_BYTES;
    private static final long UPDATE_MILLIS = 1000;
    private static final long PACE_MILLIS = 2;

    /** Paced writes would use up the rest of the target in this time. */
    private static final double HORIZON_MILLIS = 30_000;
    /** Bounds the harm of a replica that makes no progress. It eventually exceeds the limit and is disconnected. */
    private static final long PAUSE_MILLIS_MAX = 200;

    private final Instance instance;
    private final Dataset dataset;
    private final ClientState clients;
    private final MemoryState memory;
    private final Consumer<ToReplication> out;

    /** The offset up to which each syncing replica has been sent the stream, by client ID. */
    private final Map<Long, Long> syncing = new HashMap<>();

    /** The raised limit, or 0 while the configured limits apply. */
    private long limitBytes;

    /** The lag that paced writes approach: the limit, or less if the memory would run out first. */
    private long targetBytes;

    private long updatedMillis;
    private boolean scheduled;
    private boolean logged;
    private long pacedOffset;
    /** When the writes up to {@link #pacedOffset} would have finished at the permitted rate. */
    private double dueMillis;

    public ReplicaLag(
            Instance instance, Dataset dataset, ClientState clients, MemoryState memory, Consumer<ToReplication> out) {
        this.instance = instance;
        this.dataset = dataset;
        this.clients = clients;
        this.memory = memory;
        this.out = out;
    }

    /** Handles the report of a replica that has identified itself as a copy. */
    void progressed(ToStore.ReplicaProgress progress, CopyIdentity identity) {

        boolean loaded = progress.status() == ToStore.ReplicaStatus.ONLINE && progress.ackOffset() > 0;
        if (!identity.member() || loaded && progress.outputBytes() < CAUGHT_UP_BYTES) {
            gone(progress.clientId());
        } else if (progress.status() != ToStore.ReplicaStatus.ONLINE || syncing.containsKey(progress.clientId())) {
            syncing.put(progress.clientId(), dataset.changes.offset() - progress.outputBytes());
            if (limitBytes == 0 || Math.abs(instance.clock.nowMillis() - updatedMillis) >= UPDATE_MILLIS) {
                updateLimit();
            }
            schedule();
        }
    }

    void gone(long clientId) {
        if (syncing.remove(clientId) != null && syncing.isEmpty()) {
            logged = false;
            updateLimit();
        }
    }

    private void updateLimit() {
        updatedMillis = instance.clock.nowMillis();
        long wanted = wantedLimit();
        // A write takes memory twice: in the stream, and as the old value that the snapshot retains.
        long fits = memory.usage.replicationBytes() + memory.headroom.copyLeftBytes() / 2;
        targetBytes = Math.min(wanted, Math.max(fits, TARGET_BYTES_MIN));
        if (wanted != limitBytes) {
            limitBytes = wanted;
            out.accept(new ToReplication.LagLimit(wanted));
        }
    }

    private long wantedLimit() {
        long dataBytes = dataset.keyspace.dataBytes();
        if (syncing.isEmpty() || dataBytes < DATA_BYTES_MIN || instance.config.isGiven("client-output-buffer-limit")) {
            return 0;
        }
        long configured = instance.config.outputLimits().replica().hardBytes();
        // The JVM limits direct buffers to the maximum heap size.
        long wanted = Math.min(dataBytes, Runtime.getRuntime().maxMemory()) / 2;
        while (wanted > configured && !memory.headroom.hasRoomForCopy(2 * (wanted - memory.usage.replicationBytes()))) {
            wanted -= wanted / 8;
        }
        return Math.max(wanted, Math.max(configured, instance.config.getLong("repl-backlog-size")));
    }

    private void schedule() {
        if (!scheduled && limitBytes > 0 && !syncing.isEmpty() && !dataset.replication.isReplica()) {
            scheduled = true;
            pacedOffset = dataset.changes.offset();
            instance.clock.after(PACE_MILLIS, () -> {
                scheduled = false;
                pace();
                schedule();
            });
        }
    }

    private void pace() {
        long offset = dataset.changes.offset();
        long lag = offset - syncing.values().stream().reduce(offset, Math::min);
        if (limitBytes == 0 || lag < targetBytes / 4 || !clients.commits.isEnabled()) {
            return;
        }
        instance.clock.tick();
        long now = instance.clock.nowMillis();
        double costMillis = (offset - pacedOffset) * HORIZON_MILLIS / Math.max(CAUGHT_UP_BYTES, targetBytes - lag);
        dueMillis = Math.min(
                Math.max(dueMillis, (double) (now - PAUSE_MILLIS_MAX)) + costMillis, (double) (now + PAUSE_MILLIS_MAX));
        if ((long) dueMillis > now && !clients.pauses.isActive()) {
            clients.pauses.begin(Pauses.Purpose.REPLICA_LAG, (long) dueMillis, false);
            if (!logged) {
                logged = true;
                instance.log.log(
                        System.Logger.Level.WARNING,
                        "Slowing down writes until a replica has finished its full sync. It is " + (lag >> 20)
                                + " MB behind, and the limit is " + (targetBytes >> 20) + " MB.");
            }
        }
    }
}
