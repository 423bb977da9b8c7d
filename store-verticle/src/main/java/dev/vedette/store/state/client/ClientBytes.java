package dev.vedette.store.state.client;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.session.CountedBytes;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Transaction;
import java.util.function.ToLongFunction;

/**
 * The account of the bytes in transit: requests, replies, and removed values that readers still need. Shared bytes count
 * once.
 *
 * <p>The sums are running totals. A client is recounted while it is <em>unsettled</em>: from its commands or output until its buffers are empty
 * again. A slow rotation also measures the others. Thread: the event loop.
 */
public final class ClientBytes {

    /** Approximate fixed overhead per client: its session, connection and table entries. */
    public static final int FIXED_BYTES = 1024;

    /** A client's output is assumed to be on the heap up to this size. */
    private static final int HEAP_OUTPUT_BYTES = 32 * 1024;

    /** A client's peak reply size is reset after it has been idle for this long. */
    private static final long PEAK_MILLIS = 5000;

    public final ClientCensus census = new ClientCensus();

    private final ClientRegistry clients;
    private final ServerClock clock;
    private final Keyspace keyspace;
    private final CountedBytes sum = new CountedBytes();
    private long measuredMillis;
    private long activeId;

    public ClientBytes(ClientRegistry clients, ServerClock clock, Keyspace keyspace) {
        this.keyspace = keyspace;
        this.clients = clients;
        this.clock = clock;
    }

    /**
     * Returns the client's memory usage: unsent replies, unexecuted requests, names, and state for MULTI, WATCH,
     * subscriptions, blocking and tracking.
     */
    public static long of(Session session) {
        return FIXED_BYTES
                + session.replies().output().overheadBytes()
                + outputOf(session)
                + session.connection().heldInputBytes()
                + session.options.heldBytes()
                + session.heldBytes();
    }

    private static long pagedInputOf(Session session) {
        Transaction transaction = session.transaction();
        return session.connection().pagedInputBytes() + (transaction == null ? 0 : transaction.pagedBytes());
    }

    private static long outputOf(Session session) {
        return session.replies().output().size() + session.connection().heldOutputBytes();
    }

    /** Returns the memory that would be free without any client. */
    public long total() {
        return sum.own() + keyspace.leasedBytes();
    }

    /** Returns the sum over all clients. */
    public CountedBytes sum() {
        return sum;
    }

    /** Records whose commands are about to run. */
    public void setActive(Session session) {
        activeId = session.id();
        session.unsettle();
    }

    /**
     * Calls {@link #settle}, at most once per millisecond. The active client is always recounted, because its last count
     * may include the request that is now running.
     */
    public void refresh() {
        if (measuredMillis != clock.nowMillis()) {
            settle();
            return;
        }
        Session active = clients.get(activeId);
        if (active != null) {
            count(active);
        }
    }

    /** Recounts the unsettled clients. */
    public void settle() {
        measuredMillis = clock.nowMillis();
        clients.unsettled().removeIf(session -> {
            count(session);
            boolean busy = session.id() == activeId
                    || outputOf(session) > 0
                    || session.connection().pendingInputBytes() > 0;
            if (busy && clients.get(session.id()) != null) {
                return false;
            }
            session.settle();
            return true;
        });
    }

    /** Returns the largest value among the clients that have requests or replies in their buffers. Call after {@link #settle}. */
    public long largest(ToLongFunction<Session> bufferBytes) {
        long largest = 0;
        for (Session session : clients.unsettled()) {
            largest = Math.max(largest, bufferBytes.applyAsLong(session));
        }
        return largest;
    }

    /** Remeasures all clients. */
    public void measure() {
        clients.all().forEach(this::measure);
        measuredMillis = clock.nowMillis();
    }

    /** Remeasures one client. */
    public void measure(Session session) {
        if (clock.nowMillis() - session.lastInteractionMillis() > PEAK_MILLIS) {
            session.replies().output().resetPeak();
        }
        count(session);
    }

    /** Records a client's current usage and updates the totals. Ignores a disconnected client, which nothing would remove again. */
    public void count(Session session) {
        if (clients.get(session.id()) == null) {
            return;
        }
        long output = outputOf(session);
        long shared = Math.min(output, session.replies().output().sharedBytes());
        long copied = output - shared;
        census.record(session);
        sum.add(session.counted, -1);
        session.counted.set(
                of(session),
                shared,
                Math.max(0, copied - HEAP_OUTPUT_BYTES),
                session.tracking() == null
                        ? 0
                        : copied + session.replies().output().overheadBytes(),
                pagedInputOf(session));
        sum.add(session.counted, 1);
    }

    /** Removes a client from the totals. */
    public void forget(Session session) {
        census.forget(session);
        sum.add(session.counted, -1);
        session.counted.set(0, 0, 0, 0, 0);
    }
}
