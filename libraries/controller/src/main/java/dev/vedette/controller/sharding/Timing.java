package dev.vedette.controller.sharding;

/** The time limits that follow from {@code cluster-node-timeout} and the number of nodes. */
public record Timing(long nodeTimeoutMs, int nodes) {

    /** A shorter timeout would expire during every election and most GC pauses. */
    private static final long MIN_TIMEOUT_MS = 500;

    private static final long MAX_TIMEOUT_MS = Integer.MAX_VALUE;

    public Timing {
        nodeTimeoutMs = Math.clamp(nodeTimeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS);
    }

    Timing(long nodeTimeoutMs) {
        this(nodeTimeoutMs, 1);
    }

    /** Returns for how long a node holds a poll while its report does not change. Longer polls spare a large cluster's voters. */
    public long pollMs() {
        return Math.min(nodes <= 10 ? 500 : 1000, nodeTimeoutMs / 4);
    }

    /** Returns for how long a node must refuse connections to count as gone. Each replica reports once in that time. */
    long goneMs() {
        return nodeTimeoutMs / 3;
    }

    /** Returns for how long a voter may be down before another node takes its place. */
    long voterLostMs() {
        return Math.max(10_000, nodeTimeoutMs);
    }
}
