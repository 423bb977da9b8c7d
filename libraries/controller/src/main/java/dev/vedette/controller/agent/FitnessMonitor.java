package dev.vedette.controller.agent;

import dev.vedette.topology.Copy;
import dev.vedette.topology.Fitness;
import dev.vedette.topology.Impairment;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks for how long this node has been unable to serve writes, and which impairments it would probably have as a master. */
final class FitnessMonitor {
    /** An impairment that returns within this time has not ended. A slow disk is overdue only for part of each fsync. */
    private static final long RECOVERY_MS = 5000;
    /** Clients can cause a lack of memory or a long script, which then follows the master's role from node to node. */
    private static final long WORKLOAD_RISK_MS = 600_000;

    private static final long SLOW_FSYNC_MS = 500;
    private static final long REDIRECTING_MS = 2000;

    private final Store store;
    private final Map<Impairment, Long> riskUntilMs = new EnumMap<>(Impairment.class);
    private @Nullable Impairment impairment;
    private long impairedMs;
    private long impairedAtOffset;
    private long lastImpairedMs;
    private boolean impairedAsMaster;
    private long fsyncDueOffset;
    private long fsyncDueSinceMs;
    private long redirections;
    private long redirectedMs;
    private boolean redirecting;

    FitnessMonitor(Store store) {
        this.store = store;
    }

    /** Returns why the server cannot serve writes at this moment, or null. */
    static @Nullable Impairment impairmentOf(Store store) {
        return store.condition().diskFailing()
                ? Impairment.DISK
                : store.resources().overload();
    }

    /** Takes a sample. {@code heldOffset} is {@link CopyKeeper#heldOffset}. */
    void sample(long nowMs, long heldOffset) {
        boolean master = !store.replication().isReplica();
        if (impairedAsMaster && !master && impairment != null && impairment != Impairment.DISK) {
            noteRisk(impairment, nowMs + WORKLOAD_RISK_MS);
        }
        Impairment current = impairmentOf(store);
        if (current != null) {
            impairedMs += impairment == null ? 0 : nowMs - lastImpairedMs;
            impairedAtOffset = impairment == null ? store.offset() : impairedAtOffset;
            lastImpairedMs = nowMs;
            noteRisk(current, nowMs + RECOVERY_MS);
        } else if (nowMs - lastImpairedMs > RECOVERY_MS) {
            impairedMs = 0;
        }
        impairment = current;
        impairedAsMaster = master && current != null;
        sampleFsync(nowMs, heldOffset);
        sampleRedirections(nowMs);
        store.resources().shortages().forEach(shortage -> noteRisk(shortage, nowMs + RECOVERY_MS));
        riskUntilMs.values().removeIf(untilMs -> untilMs < nowMs);
    }

    private void sampleFsync(long nowMs, long heldOffset) {
        if (heldOffset >= fsyncDueOffset) {
            fsyncDueOffset = store.offset();
            fsyncDueSinceMs = nowMs;
        } else if (nowMs - fsyncDueSinceMs > SLOW_FSYNC_MS) {
            noteRisk(Impairment.DISK, nowMs + RECOVERY_MS);
        }
    }

    private void sampleRedirections(long nowMs) {
        long count = store.resources().redirections();
        redirectedMs = count > redirections ? nowMs : redirectedMs;
        redirections = count;
        redirecting = count > 0 && nowMs - redirectedMs < REDIRECTING_MS;
    }

    private void noteRisk(Impairment risk, long untilMs) {
        riskUntilMs.merge(risk, untilMs, Math::max);
    }

    /** @param whole false to leave out the time, which changes constantly */
    Fitness report(boolean whole, List<Copy> slowReplicas, boolean unclaimed) {
        return new Fitness(
                impairment,
                whole ? impairedMs : 0,
                impairedAtOffset,
                List.copyOf(riskUntilMs.keySet()),
                store.isQuorumMember(),
                slowReplicas,
                store.isSharded() && !store.groupId().isEmpty() ? new Fitness.Placing(unclaimed, redirecting) : null);
    }
}
