package dev.vedette.store.state.gate;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a batch of changes stays open when many clients wait for it. Each batch costs an fsync or a round trip to
 * each replica, whatever its size, and a fast event loop would otherwise end one for every few commands.
 *
 * <p>A batch stays open only while many clients are <em>busy</em>: they send their next command as soon as they have a reply.
 * It is full when half of them have joined, so that the server runs one half's commands while the other half's batch is being
 * confirmed. A single client, or a moderate load on many connections, never waits.
 */
public final class GroupCommit {

    private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /**
     * A client is busy if its next reply is held within this time after the release of the previous one. It allows for a
     * client process that serves many connections in turn.
     */
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final int BUSY_CLIENTS_MIN = 16;
    /** A batch that does not fill ends this long after the previous one. */
    private static final long INTERVAL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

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
    private int peakWaitingClients;

    /** The number of clients that fill a batch; 0 unless many are busy. */
    private int fullClients;

    private int joinedClients;
    private long batchEndNanos;
    private Runnable onFull = () -> {};

    /** Sets the action that runs during a command whenever a client joins a batch that is then full. */
    public void onFull(Runnable action) {
        onFull = action;
    }

    /**
     * Records that a client has begun to wait for its replies.
     *
     * @param waitingClients the number of clients that wait now, for this batch or an earlier one
     */
    void held(Client client, int waitingClients, long nowNanos) {
        endWindowIfDue(nowNanos);
        holds++;
        peakWaitingClients = Math.max(peakWaitingClients, waitingClients);
        if (client.released && nowNanos - client.releasedNanos < BUSY_NANOS) {
            busyHolds++;
            busyClients += client.countedWindow == window ? 0 : 1;
            client.countedWindow = window;
        }
        if (++joinedClients >= fullClients) {
            onFull.run();
        }
    }

    private void endWindowIfDue(long nowNanos) {
        long elapsed = nowNanos - windowStartNanos;
        if (elapsed >= 0 && elapsed < WINDOW_NANOS) {
            return;
        }
        boolean busy = elapsed < 2 * WINDOW_NANOS && busyClients >= BUSY_CLIENTS_MIN && 3L * busyHolds >= 2L * holds;
        // A few threads that rotate through a pool make many connections look busy, but could never fill half of them.
        fullClients = busy ? Math.min(busyClients / 2, peakWaitingClients) : 0;
        window++;
        windowStartNanos = nowNanos;
        holds = 0;
        busyHolds = 0;
        busyClients = 0;
        peakWaitingClients = 0;
    }

    /** Returns for how long the current batch should stay open, unless it becomes {@linkplain #onFull full} before. */
    public long delayNanos(long nowNanos) {
        endWindowIfDue(nowNanos);
        return joinedClients >= fullClients
                ? 0
                : Math.clamp(batchEndNanos + INTERVAL_NANOS_MAX - nowNanos, 0, INTERVAL_NANOS_MAX);
    }

    public void batchEnded(long nowNanos) {
        joinedClients = 0;
        batchEndNanos = nowNanos;
    }
}
