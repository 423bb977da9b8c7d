package dev.vedette.store.state.client;

import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.Session;

/**
 * Tracks the memory held on behalf of clients. All clients are measured periodically, and one that has grown in
 * between is recounted after its commands. Thread: the event loop.
 */
public final class ClientBytes {

    /** Approximate fixed overhead per client: its session, connection and table entries. */
    public static final int FIXED_BYTES = 1024;

    /** A client's peak reply size is reset after it has been idle for this long. */
    private static final long PEAK_MILLIS = 5000;

    private final ClientRegistry clients;
    private final ServerClock clock;
    private long total;
    private long trackedOutput;
    private long measuredMillis;
    private long activeId;

    public ClientBytes(ClientRegistry clients, ServerClock clock) {
        this.clients = clients;
        this.clock = clock;
    }

    /**
     * Returns the client's memory usage: unsent replies, unexecuted requests, and state for MULTI, WATCH,
     * subscriptions, blocking and tracking.
     */
    public static long of(Session session) {
        return FIXED_BYTES
                + session.replies().heldBytes()
                + session.connection().heldOutputBytes()
                + session.connection().heldInputBytes()
                + session.heldBytes();
    }

    private static long trackedOutputOf(Session session) {
        return session.tracking() == null
                ? 0
                : session.replies().heldBytes() + session.connection().heldOutputBytes();
    }

    /** Returns the total for all clients. */
    public long total() {
        return total;
    }

    /** Returns the part of {@link #total} that is output for clients with CLIENT TRACKING on. */
    public long trackedOutput() {
        return trackedOutput;
    }

    /** Records whose commands are about to run. */
    public void setActive(Session session) {
        activeId = session.id();
    }

    /**
     * Remeasures all clients, at most once per millisecond. The active client is always recounted, because its last count
     * may include the request that is now running.
     */
    public void refresh() {
        if (measuredMillis != clock.nowMillis()) {
            measure();
            return;
        }
        Session active = clients.get(activeId);
        if (active != null) {
            count(active, of(active));
        }
    }

    /** Remeasures all clients. */
    public void measure() {
        clients.all().forEach(this::measure);
        measuredMillis = clock.nowMillis();
    }

    /** Remeasures one client. */
    public void measure(Session session) {
        if (clock.nowMillis() - session.lastInteractionMillis() > PEAK_MILLIS) {
            session.replies().resetPeak();
        }
        count(session, of(session));
    }

    /** Records a client's current usage and updates the totals. */
    public void count(Session session, long bytes) {
        total += bytes - session.counted.total();
        trackedOutput -= session.counted.trackedOutput();
        session.counted.update(bytes, trackedOutputOf(session));
        trackedOutput += session.counted.trackedOutput();
    }
}
