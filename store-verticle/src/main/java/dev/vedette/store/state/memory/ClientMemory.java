package dev.vedette.store.state.memory;

import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.client.ClientLine;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.CountedBytes;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Evicts clients, largest first, when their combined memory exceeds {@code maxmemory-clients} or one of the
 * built-in limits: for the heap, for direct buffers, and for the memory that the data leaves free.
 *
 * <p>A client is also checked after its commands and whenever it is sent output, so that it cannot fill the heap
 * between two periodic measurements ({@link ClientBytes}). Thread: the event loop.
 */
public final class ClientMemory {

    /** Lower bound on the limit, as in Redis. A smaller limit would evict even the client that tries to raise it. */
    private static final long LIMIT_BYTES_MIN = 128 * 1024;

    /** Smaller changes in a client's usage are left to the next periodic measurement. */
    private static final int RECOUNT_BYTES_MIN = 16 * 1024;

    /** Output up to this size is never refused. If memory is short, larger clients are evicted afterwards instead. */
    public static final int ADMITTED_BYTES = 1024 * 1024;

    private static final long RESIDENT_MEASUREMENT_MILLIS = 100;

    private final ClientRegistry clients;
    private final ClientBytes bytes;
    private final MemoryUse usage;
    private final MemoryHeadroom room;
    private final Instance instance;
    private final ServerStats stats;
    /** Whether the next check must run eviction even if its client's usage is unchanged. */
    private boolean evictionDue;

    private long residentMeasuredMillis;
    private long residentOutputBytesMax = Long.MAX_VALUE;

    ClientMemory(
            ClientRegistry clients,
            ClientBytes bytes,
            MemoryUse usage,
            MemoryHeadroom room,
            Instance instance,
            ServerStats stats) {
        this.clients = clients;
        this.bytes = bytes;
        this.room = room;
        this.instance = instance;
        this.stats = stats;
        this.usage = usage;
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

    /** See {@link ClientBytes#settle}. */
    public void settle() {
        bytes.settle();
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
        session.unsettle();
        long more = ClientBytes.of(session) - session.counted.total();
        if (more > RECOUNT_BYTES_MIN || more < -RECOUNT_BYTES_MIN || evictionDue) {
            evictionDue = false;
            bytes.count(session);
            evict();
        }
    }

    /** Removes a disconnected client from the totals. */
    public void forget(Session session) {
        bytes.forget(session);
    }

    // ------------------------------------------------------------------ limits

    /** Returns the limit for {@link #totalBytes}. Data that has only reached the heap's limit leaves room for replies. */
    private long totalBytesMax() {
        long besideFullHeap = Math.min(room.clientBytesMax(), shareOf(usage.machineLeftBytes()));
        return Math.max(shareOf(usage.valueLeftBytes()), besideFullHeap);
    }

    /** Returns the clients' share of the free memory. It leaves an eighth, so that writes can continue. */
    private long shareOf(long leftBytes) {
        long free = leftBytes + bytes.total();
        long least = usage.bounds().heapBytes() / 16;
        if (usage.replicationBytes() > usage.bounds().overdraftBytes()) {
            least = Math.min(least, usage.bounds().overdraftBytes()); // Lagging replicas need the rest of the margin.
        }
        return Math.max(free - free / 8, least);
    }

    /**
     * The JVM limits all direct buffers to the size of the heap, and replication needs them too. They must also fit beside the
     * resident size, because they cannot reuse the memory of the keys that they evict, which stays resident for some seconds.
     */
    private long outputBytesMax() {
        long now = instance.clock.nowMillis();
        if (Math.abs(now - residentMeasuredMillis) >= RESIDENT_MEASUREMENT_MILLIS) {
            residentMeasuredMillis = now;
            long left = usage.residentLeftBytes();
            residentOutputBytesMax = bytes.sum().offHeapOutput() + left - Math.max(0, left / 8);
        }
        long heap = usage.bounds().heapBytes();
        return Math.clamp(residentOutputBytesMax, heap / 16, heap / 2);
    }

    /** Returns the bytes by which clients exceed the tightest built-in limit, or a negative number. */
    private long excessBytes() {
        CountedBytes sum = bytes.sum();
        // Without zero-copy output, any leased bytes belong to closed connections and are about to be freed.
        long total = sum.shared() == 0 ? sum.own() : bytes.total();
        long ofJvm = Math.max(sum.onHeap() - room.clientBytesMax(), sum.offHeapOutput() - outputBytesMax());
        return Math.max(ofJvm, total - totalBytesMax());
    }

    /** Recounts the client, and returns whether its output may grow. May be called during a command. */
    public boolean hasRoomForOutput(Session session, long moreBytes) {
        bytes.count(session);
        evictionDue = true;
        // The margin keeps an admitted reply from causing an eviction.
        if (session.counted.own() + moreBytes <= ADMITTED_BYTES || excessBytes() + moreBytes + ADMITTED_BYTES <= 0) {
            return true;
        }
        bytes.refresh();
        return excessBytes() + moreBytes + ADMITTED_BYTES <= 0;
    }

    /** Names the limit of {@link #hasRoomForOutput}, for an error message. */
    public String describeOutputLimit() {
        return "the memory left for replies (" + (Math.min(outputBytesMax(), totalBytesMax()) >> 20)
                + " MB for all clients; the server has " + usage.bounds() + ")";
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
        bytes.count(session);
        evictionDue = true;
        long budget = Math.min(Math.min(room.clientBytesMax(), totalBytesMax()), outputBytesMax());
        long left = budget / 2 - bytes.total() + session.counted.own();
        return Math.clamp(left - left / 4, LIMIT_BYTES_MIN, most);
    }

    /** Returns the most bytes of waiting requests that a client may have without approaching a configured limit. */
    public long configuredRequestBytes() {
        long configured = configuredBytes();
        return Math.min(instance.settings().queryBufferLimitBytes, configured == 0 ? Long.MAX_VALUE : configured / 4);
    }

    /** Returns how much the buffers of stalled pipelines may still grow. A reserve remains for the other clients. */
    public long spareBytes() {
        bytes.refresh();
        return Math.min(-excessBytes() - room.clientBytesMax() / 4, configuredSpareBytes());
    }

    private long configuredSpareBytes() {
        return configuredBytes() == 0
                ? Long.MAX_VALUE
                : configuredBytes() - bytes.sum().total();
    }

    /** Names the limit of {@link #spareBytes}, for an error message. */
    public String describeSpareLimit() {
        return spareBytes() == configuredSpareBytes() ? describeConfiguredLimit() : describeBuiltInLimit();
    }

    private String describeConfiguredLimit() {
        return "maxmemory-clients (" + configuredBytes() + " bytes)";
    }

    private String describeBuiltInLimit() {
        return "the memory left for clients (" + (Math.min(room.clientBytesMax(), totalBytesMax()) >> 20)
                + " MB for all requests, " + (Math.min(outputBytesMax(), totalBytesMax()) >> 20)
                + " MB for all replies; the server has " + usage.bounds() + ")";
    }

    /** Returns whether a request may grow by this many off-heap bytes. The margin keeps it from causing an eviction. */
    public boolean hasRoomFor(long length) {
        return excessBytes() + 2 * ADMITTED_BYTES <= 0 && bytes.total() + length <= shareOf(usage.valueLeftBytes());
    }

    // ------------------------------------------------------------------ eviction

    /** Disconnects the largest clients until the total is within the limits. */
    public void evict() {
        long configured = configuredBytes();
        if (configured != 0 && bytes.sum().total() > configured) {
            measure();
            evict(bytes.sum().total() - configured, CountedBytes::total, false, describeConfiguredLimit());
        }
        if (bytes.total() > ADMITTED_BYTES && excessBytes() > 0) {
            measure();
            evictForMemory(excessBytes());
        }
    }

    private void evictForMemory(long excess) {
        // The readers of zero-copy output are charged for the removed values among it.
        double leasedShare = (double) (bytes.total() - bytes.sum().own())
                / Math.max(1, bytes.sum().shared());
        ToLongFunction<CountedBytes> cost = counted -> counted.own() + (long) (leasedShare * counted.shared());
        long evictable = candidates(false)
                .mapToLong(session -> cost.applyAsLong(session.counted))
                .sum();
        // Running out of memory would kill the server, so CLIENT NO-EVICT is honored only if the others hold enough.
        boolean othersHoldEnough = evictable >= excess;
        String limit = describeBuiltInLimit();
        evict(evict(excess, cost, !othersHoldEnough, limit), cost, othersHoldEnough, limit);
    }

    private Stream<Session> candidates(boolean spared) {
        return clients.all().stream()
                .filter(session ->
                        session.kind() == Session.Kind.NORMAL && session.options.has(Flag.NO_EVICT) == spared);
    }

    /** Evicts clients until their costs reach {@code excess}, and returns the remaining excess. */
    private long evict(long excess, ToLongFunction<CountedBytes> cost, boolean spared, String limit) {
        List<Session> largest = candidates(spared)
                .sorted(Comparator.comparingLong(session -> -cost.applyAsLong(session.counted)))
                .toList();
        if (excess > 0 && !largest.isEmpty()) {
            instance.log.log(Level.INFO, "Clients exceed " + limit + ", so the largest are disconnected");
        }
        long left = excess;
        for (int i = 0; i < largest.size() && left > 0; i++) {
            Session session = largest.get(i);
            left -= cost.applyAsLong(session.counted);
            instance.log.log(Level.INFO, "Evicting client: " + ClientLine.of(session, instance.clock.nowMillis()));
            stats.increment(Counter.EVICTED_CLIENTS);
            session.markClosing();
            session.connection().closeNow();
            forget(session);
        }
        return left;
    }
}
