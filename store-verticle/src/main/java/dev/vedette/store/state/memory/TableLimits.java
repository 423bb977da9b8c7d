package dev.vedette.store.state.memory;

import dev.vedette.store.state.client.ClientBytes;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.session.Session;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Limits the tables that clients can grow without writing keys. A table that can drop entries stays within {@link #bytesMax}. Any
 * other asks for a refusal before it grows. Thread: the event loop.
 */
public final class TableLimits {

    private static final int HEAP_SHARE = 4;
    /** Even on a full server, a table may use this share of the heap. The bounds of the process keep more in reserve. */
    private static final int GUARANTEED_HEAP_SHARE = 128;

    private static final int LOG_HEAP_SHARE = 64;

    /** A client's entries are never refused below this size, and are checked in steps of it. */
    private static final long CLIENT_STEP_BYTES = 32 << 10;
    /** Entries leave this share of the clients' limit for buffers, so that a refusal comes before a disconnection. */
    private static final int CLIENT_MARGIN_SHARE = 16;

    private static final long LOG_MILLIS = 1000;

    private final Instance instance;
    private final MemoryUse memory;
    private final MemoryHeadroom headroom;
    private final ClientBytes clients;
    private long nextLogMillis;

    TableLimits(Instance instance, MemoryUse memory, MemoryHeadroom headroom, ClientBytes clients) {
        this.instance = instance;
        this.memory = memory;
        this.headroom = headroom;
        this.clients = clients;
    }

    /**
     * Returns the limit of a server-wide table that now has the given size. It leaves the data half of maxmemory and half of the
     * free memory. Cheap, because it uses the last measurement of the headroom.
     */
    public long bytesMax(long heldBytes) {
        long heap = memory.bounds.heapBytes();
        long configured = instance.settings().maxMemoryBytes;
        long limit = headroom.leftBytes() / 2 + heldBytes / 2;
        return Math.clamp(
                configured == 0 ? limit : Math.min(limit, configured / 2),
                heap / GUARANTEED_HEAP_SHARE,
                heap / HEAP_SHARE);
    }

    /** Returns the limit of the ACL log and of each command log, whatever their configured lengths. */
    public long logBytesMax() {
        return memory.bounds.heapBytes() / LOG_HEAP_SHARE;
    }

    /**
     * Returns the error if a server-wide table cannot grow, or null. Logs the error.
     *
     * @param table the content of the table, as a plural
     * @param remedy an imperative, without a full stop
     */
    public @Nullable String refusal(String table, long heldBytes, long moreBytes, String remedy) {
        long limit = bytesMax(heldBytes);
        return heldBytes + moreBytes <= limit ? null : refuse(table, limit, remedy);
    }

    /**
     * Returns the error if a client cannot get more watches, subscriptions or similar state on the heap, or null. Logs the error.
     * All clients share the limit. A master is never refused.
     *
     * @param entries the kind of state, as a plural
     */
    public @Nullable String refusal(Session session, String entries, long moreBytes) {
        long held = session.heldBytes();
        if (held / CLIENT_STEP_BYTES == (held + moreBytes) / CLIENT_STEP_BYTES
                || session.kind() == Session.Kind.MASTER) {
            return null;
        }
        clients.count(session);
        long all = clients.sum().onHeap();
        // As for buffers, clients keep a sixteenth of the heap on a full server.
        long free = Math.max((all + memory.leftBytes()) / 8 * 7, memory.bounds.heapBytes() / 16);
        long limit = Math.min(free, headroom.clientBytesMax());
        limit -= limit / CLIENT_MARGIN_SHARE;
        return all + moreBytes <= limit
                ? null
                : refuse(entries + " and the other state of all clients", limit, "Use fewer or shorter ones");
    }

    /** Returns the error for a table that has reached a limit, and logs it at most once per second. */
    public String refuse(String table, long limitBytes, String remedy) {
        String reason = "not enough memory: " + table + " are limited to " + (limitBytes >> 20) + " MB, with "
                + memory.bounds + " (jvm_heap_max, process_memory_limit, maxmemory). " + remedy
                + ", or give the server more memory";
        if (instance.clock.nowMillis() >= nextLogMillis) {
            nextLogMillis = instance.clock.nowMillis() + LOG_MILLIS;
            instance.log.log(Level.WARNING, "Rejected a command: " + reason + ".");
        }
        return "OOM " + reason;
    }
}
