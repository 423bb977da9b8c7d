package dev.vedette.store.state.gate;

import java.util.concurrent.TimeUnit;

/**
 * Spaces the batches of changes when many clients wait for them. Each batch costs an fsync or a packet per replica,
 * whatever its size, and a fast event loop would otherwise send one for every few commands.
 *
 * <p>Spacing applies only while many clients are <em>busy</em>: they send their next command as soon as they have a reply.
 * The interval lets about a third of them join a batch, so that the others keep both sides of the connection working.
 * A single client, or a moderate load on many connections, never waits.
 */
public final class GroupCommit {

    private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /**
     * A client is busy if its next reply is held within this time after the release of the previous one. It allows for a
     * client process that serves many connections in turn.
     */
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final int BUSY_CLIENTS_MIN = 16;
    private static final int BATCHES_PER_CYCLE = 3;
    private static final long INTERVAL_NANOS_MAX = TimeUnit.MICROSECONDS.toNanos(500);

    /** One client's part in the statistics. */
    static final class Client {
        private boolean released;
        private long releasedNanos;
        private long countedWindow;

        void released(long nowNanos) {
            released = true;
            releasedNanos = nowNanos;
        }
    }

    private long window = 1;
    private long windowStartNanos;
    private int holds;
    private int busyHolds;
    private int busyClients;
    private long intervalNanos;
    private long batchNanos;

    /** Records that a client has begun to wait for its replies. */
    void held(Client client, long nowNanos) {
        endWindowIfDue(nowNanos);
        holds++;
        if (client.released && nowNanos - client.releasedNanos < BUSY_NANOS) {
            busyHolds++;
            busyClients += client.countedWindow == window ? 0 : 1;
            client.countedWindow = window;
        }
    }

    private void endWindowIfDue(long nowNanos) {
        long elapsed = nowNanos - windowStartNanos;
        if (elapsed >= 0 && elapsed < WINDOW_NANOS) {
            return;
        }
        boolean busy = elapsed < 2 * WINDOW_NANOS && busyClients >= BUSY_CLIENTS_MIN && 3L * busyHolds >= 2L * holds;
        // The time from one command of a client to its next, by Little's law.
        long cycleNanos = busy ? elapsed * busyClients / holds : 0;
        intervalNanos = Math.clamp(cycleNanos / BATCHES_PER_CYCLE, 0, INTERVAL_NANOS_MAX);
        window++;
        windowStartNanos = nowNanos;
        holds = 0;
        busyHolds = 0;
        busyClients = 0;
    }

    /** Returns for how long the batch that has just got its first change should stay open. Call once per batch. */
    public long delayNanos(long nowNanos) {
        endWindowIfDue(nowNanos);
        long delay = Math.clamp(batchNanos + intervalNanos - nowNanos, 0, intervalNanos);
        batchNanos = nowNanos + delay;
        return delay;
    }
}
