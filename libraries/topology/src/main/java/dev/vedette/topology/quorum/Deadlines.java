package dev.vedette.topology.quorum;

import dev.vedette.topology.Copy;
import dev.vedette.topology.Shard;
import java.util.Arrays;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Scales the {@link ReplicaLimits} to the speed of the fastest quorum. If the master or all replicas are slow, removing one would gain nothing.
 *
 * @param copies the size of a quorum, including the master
 */
record Deadlines(ReplicaLimits limits, Shard shard, int copies) {
    /** Returns the time after which a replica is unresponsive. */
    long timeoutMs(Map<Copy, Progress> replicas) {
        return Math.max(
                limits.timeoutMs(),
                2 * quorumMs(replicas, null, progress -> progress.latency().usualMs()));
    }

    /**
     * Returns the time after which an unresponsive replica is removed. The timeout starts when the other replicas have acknowledged, so
     * that the second of two equally slow disks stays.
     */
    long removeAfterMs(Map<Copy, Progress> replicas, Copy replica) {
        return timeoutMs(replicas)
                + Math.max(
                        0,
                        quorumMs(
                                replicas,
                                replica,
                                progress -> progress.latency().lastMs()));
    }

    /** Returns the time after which this replica's acknowledgement is slow. */
    long slowAfterMs(Map<Copy, Progress> replicas, Copy replica, long nowMs) {
        long othersMs = quorumMs(replicas, replica, progress -> progress.delayMs(nowMs));
        return limits.slowMs() == 0 || othersMs < 0 ? Long.MAX_VALUE : limits.slowMs() + 2 * othersMs;
    }

    /** Returns the time of the slowest member of the fastest quorum, or -1 if the connected members are no quorum. */
    private long quorumMs(Map<Copy, Progress> replicas, @Nullable Copy excluded, ToLongFunction<Progress> timeMs) {
        long[] timesMs = new long[shard.inSync().size()];
        int count = 1; // the master, with a time of 0
        for (Copy member : shard.inSync()) {
            Progress progress = replicas.get(member);
            if (progress != null && !progress.closed() && !member.equals(excluded)) {
                timesMs[count++] = timeMs.applyAsLong(progress);
            }
        }
        Arrays.sort(timesMs, 0, count);
        return count < copies ? -1 : timesMs[copies - 1];
    }
}
