package dev.vedette.store.command;

import dev.vedette.store.session.Session;

/**
 * How many bytes clients make the server hold. All are measured ten times a second; one that has grown since is counted
 * after its commands. Thread: the event loop.
 */
public final class ClientBytes {

    /** Bytes that a client costs beyond its buffers, roughly: session, connection, entries in tables. */
    public static final int FIXED_BYTES = 1024;

    /** For so long the largest reply of a client counts as usual for it. */
    private static final long PEAK_MILLIS = 5000;

    private final ClientRegistry clients;
    private final Clock clock;
    private long total;
    private long trackedOutput;
    private long measuredMillis;

    ClientBytes(ClientRegistry clients, Clock clock) {
        this.clients = clients;
        this.clock = clock;
    }

    /** What that client holds: replies not sent, requests not run, and what it has queued, watches, or waits for. */
    public static long of(Session session) {
        return FIXED_BYTES
                + session.replies().heldBytes()
                + session.connection().heldOutputBytes()
                + session.connection().heldInputBytes()
                + session.queuedBytes
                + session.watchedBytes
                + session.subscribedBytes
                + (session.waiting == null ? 0 : session.waiting.heldBytes())
                + (session.tracking == null ? 0 : session.tracking.heldBytes());
    }

    private static long trackedOutputOf(Session session) {
        return session.tracking == null
                ? 0
                : session.replies().heldBytes() + session.connection().heldOutputBytes();
    }

    /** What all clients hold together. */
    long total() {
        return total;
    }

    /** The part of {@link #total} that is output for clients that track keys. */
    long trackedOutput() {
        return trackedOutput;
    }

    /** The wall-clock milliseconds of the last {@link #measure}. */
    long measuredMillis() {
        return measuredMillis;
    }

    /** Looks at all clients. */
    void measure() {
        total = 0;
        trackedOutput = 0;
        long now = clock.nowMillis();
        for (Session session : clients.all()) {
            if (now - session.lastInteractionMillis > PEAK_MILLIS) {
                session.replies().forgetPeak();
            }
            session.countedBytes = of(session);
            session.countedTrackedBytes = trackedOutputOf(session);
            total += session.countedBytes;
            trackedOutput += session.countedTrackedBytes;
        }
        measuredMillis = now;
    }

    /** The client holds that much now. */
    void count(Session session, long bytes) {
        total += bytes - session.countedBytes;
        session.countedBytes = bytes;
        long trackedNow = Math.min(bytes, trackedOutputOf(session));
        trackedOutput += trackedNow - session.countedTrackedBytes;
        session.countedTrackedBytes = trackedNow;
    }
}
