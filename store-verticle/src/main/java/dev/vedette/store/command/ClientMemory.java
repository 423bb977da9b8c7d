package dev.vedette.store.command;

import dev.vedette.store.session.Session;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The eviction of clients when they make the server hold too much together: {@code maxmemory-clients}, and a quarter of
 * the heap whatever the configuration says. Those that hold most go first.
 *
 * <p>A client is looked at after its commands, and when it is sent something, so that none fills the heap between two
 * measurements ({@link ClientBytes}). Thread: the event loop.
 */
public final class ClientMemory {

    /** A limit below this would leave nobody to raise it, as in Redis. */
    private static final long LIMIT_BYTES_MIN = 128 * 1024;

    /** A client that has grown by less waits for the next measurement. */
    private static final int NOTED_BYTES = 16 * 1024;

    private final ClientRegistry clients;
    private final ClientBytes bytes;
    private final MemoryRoom room;
    private final Settings settings;
    private final ServerStats stats;
    private final Clock clock;
    private final System.Logger log;
    /** The next look evicts even if its client has not grown. */
    private boolean evictionDue;

    ClientMemory(
            ClientRegistry clients,
            ClientBytes bytes,
            MemoryRoom room,
            Settings settings,
            ServerStats stats,
            Clock clock,
            System.Logger log) {
        this.clients = clients;
        this.bytes = bytes;
        this.room = room;
        this.settings = settings;
        this.stats = stats;
        this.clock = clock;
        this.log = log;
    }

    /** maxmemory or maxmemory-clients has changed. */
    void limitChanged() {
        evictionDue = true;
    }

    /** What all clients hold together. */
    public long totalBytes() {
        return bytes.total();
    }

    /** Looks at all clients. */
    public void measure() {
        bytes.measure();
    }

    /** Counts what that client holds now, and evicts clients if it has become too much. Not while a command runs. */
    public void look(Session session) {
        long now = ClientBytes.of(session);
        long more = now - session.countedBytes;
        if (more > NOTED_BYTES || more < -NOTED_BYTES || evictionDue) {
            evictionDue = false;
            bytes.count(session, now);
            evict();
        }
    }

    /** The client is gone. */
    void forget(Session session) {
        bytes.count(session, 0);
    }

    // ------------------------------------------------------------------ limits

    private long limitBytes() {
        long configured = configuredBytes();
        long heap = room.clientBytesMax();
        return configured == 0 ? heap : Math.min(configured, heap);
    }

    /** {@code maxmemory-clients} in bytes; 0 is no limit. */
    private long configuredBytes() {
        long value = settings.maxMemoryClients;
        long limit = value < 0 ? settings.maxMemoryBytes / 100 * -value : value;
        return limit == 0 ? 0 : Math.max(limit, LIMIT_BYTES_MIN);
    }

    /**
     * How many unsent replies a client may have before its further commands wait. Slow readers share half of what clients may
     * hold, so that the least allowances of many more still fit and none has to go. Counts the client at once: a hundred others may
     * be read before its replies are flushed.
     */
    public long unreadBytesMax(Session session, long most) {
        bytes.count(session, ClientBytes.of(session));
        evictionDue = true;
        long left = room.clientBytesMax() / 2 - bytes.total() + session.countedBytes;
        return Math.clamp(left - left / 4, LIMIT_BYTES_MIN, most);
    }

    /** Whether a client may send an argument of that length. */
    public boolean hasRoomFor(long length) {
        return bytes.total() + length <= room.clientBytesMax() && room.holds(length);
    }

    // ------------------------------------------------------------------ eviction

    /** Closes the clients that hold most until the others are within the limits. */
    public void evict() {
        if (bytes.total() <= limitBytes()) {
            return;
        }
        measure();
        long configured = configuredBytes();
        if (configured != 0) {
            evict(configured, false);
        }
        // A full heap would end the server for everybody: CLIENT NO-EVICT spares a client only if others hold enough.
        long heap = room.clientBytesMax();
        boolean othersHoldEnough = evictableBytes() >= bytes.total() - heap;
        evict(heap, !othersHoldEnough);
        evict(heap, othersHoldEnough);
    }

    private long evictableBytes() {
        long sum = 0;
        for (Session session : clients.all()) {
            sum += session.noEvict ? 0 : session.countedBytes;
        }
        return sum;
    }

    private void evict(long limit, boolean spared) {
        if (bytes.total() <= limit) {
            return;
        }
        List<Session> largest = new ArrayList<>();
        for (Session session : clients.all()) {
            if (session.kind == Session.Kind.NORMAL && session.noEvict == spared) {
                largest.add(session);
            }
        }
        largest.sort(Comparator.comparingLong((Session session) -> session.countedBytes)
                .reversed());
        for (int i = 0; i < largest.size() && bytes.total() > limit; i++) {
            Session session = largest.get(i);
            log.log(Level.INFO, "Evicting client: " + ClientLine.of(session, clock.nowMillis()));
            stats.evictedClients++;
            session.closing = true;
            session.connection().closeNow();
            forget(session);
        }
    }
}
