package dev.vedette.store.state.memory;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.client.ClientLine;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Evicts clients, largest first, when their combined memory exceeds {@code maxmemory-clients} or a built-in limit of at
 * most a quarter of the heap.
 *
 * <p>A client is also checked after its commands and whenever it is sent output, so that it cannot fill the heap
 * between two periodic measurements ({@link ClientBytes}). Thread: the event loop.
 */
public final class ClientMemory {

    /** Lower bound on the limit, as in Redis. A smaller limit would evict even the client that tries to raise it. */
    private static final long LIMIT_BYTES_MIN = 128 * 1024;

    /** Smaller changes in a client's usage are left to the next periodic measurement. */
    private static final int RECOUNT_BYTES_MIN = 16 * 1024;

    private final ClientRegistry clients;
    private final ClientBytes bytes;
    private final MemoryHeadroom room;
    private final Instance instance;
    private final ServerStats stats;
    private final Keyspace keyspace;
    /** Whether the next check must run eviction even if its client's usage is unchanged. */
    private boolean evictionDue;

    ClientMemory(
            ClientRegistry clients,
            ClientBytes bytes,
            MemoryHeadroom room,
            Instance instance,
            ServerStats stats,
            Keyspace keyspace) {
        this.clients = clients;
        this.bytes = bytes;
        this.room = room;
        this.instance = instance;
        this.stats = stats;
        this.keyspace = keyspace;
    }

    /** Called when maxmemory or maxmemory-clients changes. */
    public void limitChanged() {
        evictionDue = true;
    }

    /** Returns the memory held by all clients. */
    public long totalBytes() {
        return bytes.total();
    }

    /** Called before a client's commands run. See {@link ClientBytes#refresh}. */
    public void setActive(Session session) {
        bytes.setActive(session);
    }

    /** Remeasures one client. */
    public void measure(Session session) {
        bytes.measure(session);
    }

    /** Remeasures all clients. */
    public void measure() {
        bytes.measure();
    }

    /** Updates the client's usage and evicts clients if a limit is exceeded. Must not be called during a command. */
    public void check(Session session) {
        long now = ClientBytes.of(session);
        long more = now - session.counted.total();
        if (more > RECOUNT_BYTES_MIN || more < -RECOUNT_BYTES_MIN || evictionDue) {
            evictionDue = false;
            bytes.count(session, now);
            evict();
        }
    }

    /** Removes a disconnected client from the totals. */
    public void forget(Session session) {
        bytes.count(session, 0);
    }

    // ------------------------------------------------------------------ limits

    private long limitBytes() {
        long configured = configuredBytes();
        long heap = room.clientBytesMax();
        return configured == 0 ? heap : Math.min(configured, heap);
    }

    /** Returns {@code maxmemory-clients} in bytes, or 0 for no limit. */
    private long configuredBytes() {
        long value = instance.settings().maxMemoryClients;
        long limit = value < 0 ? instance.settings().maxMemoryBytes / 100 * -value : value;
        return limit == 0 ? 0 : Math.max(limit, LIMIT_BYTES_MIN);
    }

    /**
     * Returns how many unsent reply bytes the client may have before its commands are paused (backpressure). Slow
     * readers share half of the client memory budget, so that many more still fit at the minimum allowance without
     * being evicted. Recounts the client immediately, because many other clients may be served before its replies are
     * flushed.
     */
    public long unreadBytesMax(Session session, long most) {
        bytes.count(session, ClientBytes.of(session));
        evictionDue = true;
        long left = room.clientBytesMax() / 2 - bytes.total() + session.counted.total();
        return Math.clamp(left - left / 4, LIMIT_BYTES_MIN, most);
    }

    /** Returns whether there is enough memory to receive an argument of this length. */
    public boolean hasRoomFor(long length) {
        long excess = bytes.total() + length - room.clientBytesMax();
        return (excess <= 0 || excess <= sharedBytes()) && room.hasRoomFor(length);
    }

    /** Returns a lower bound on the output that takes no memory of its own, because it is part of the current data. */
    private long sharedBytes() {
        long pinned = 0;
        for (Session session : clients.all()) {
            pinned += session.connection().pinnedOutputBytes();
        }
        return Math.max(0, pinned - keyspace.obsoleteBlobBytes());
    }

    // ------------------------------------------------------------------ eviction

    /** Disconnects the largest clients until the total is within the limits. */
    public void evict() {
        if (bytes.total() <= limitBytes()) {
            return;
        }
        measure();
        long configured = configuredBytes();
        if (configured != 0) {
            evict(configured, false);
        }
        // A full heap would kill the server, so CLIENT NO-EVICT is honored only if evicting the other clients frees
        // enough.
        long heap = room.clientBytesMax() + sharedBytes();
        boolean othersHoldEnough = evictableBytes() >= bytes.total() - heap;
        evict(heap, !othersHoldEnough);
        evict(heap, othersHoldEnough);
    }

    private long evictableBytes() {
        long sum = 0;
        for (Session session : clients.all()) {
            sum += session.options.has(Flag.NO_EVICT) ? 0 : session.counted.total();
        }
        return sum;
    }

    private void evict(long limit, boolean spared) {
        if (bytes.total() <= limit) {
            return;
        }
        List<Session> largest = new ArrayList<>();
        for (Session session : clients.all()) {
            if (session.kind() == Session.Kind.NORMAL && session.options.has(Flag.NO_EVICT) == spared) {
                largest.add(session);
            }
        }
        largest.sort(Comparator.comparingLong((Session session) -> session.counted.total())
                .reversed());
        for (int i = 0; i < largest.size() && bytes.total() > limit; i++) {
            Session session = largest.get(i);
            instance.log.log(Level.INFO, "Evicting client: " + ClientLine.of(session, instance.clock.nowMillis()));
            stats.increment(Counter.EVICTED_CLIENTS);
            session.markClosing();
            session.connection().closeNow();
            forget(session);
        }
    }
}
