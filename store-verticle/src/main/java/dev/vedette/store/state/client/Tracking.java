package dev.vedette.store.state.client;

import dev.vedette.store.state.gate.CommitRounds;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.TrackingMode;
import dev.vedette.syntax.ByteText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Implements CLIENT TRACKING: records which clients may have cached which keys, and sends them invalidation messages.
 *
 * <pre>
 *   a client reads k        it is recorded as a reader of k (except in BCAST mode)
 *   k changes               its readers are notified immediately and removed from the table;
 *                           BCAST clients with a matching prefix are notified after the command
 *   a database is flushed   all tracking clients get a null invalidation
 * </pre>
 *
 * <p>The client that is running the command is notified after its reply. If no client has tracking on, a write costs
 * one field check.
 */
public final class Tracking {

    private static final byte[] INVALIDATE = ByteText.bytes("invalidate");
    private static final byte[] REDIRECT_BROKEN = ByteText.bytes("tracking-redir-broken");
    private static final byte[] MESSAGE = ByteText.bytes("message");
    private static final byte[] CHANNEL = ByteText.bytes("__redis__:invalidate");
    /** The number of keys that one call evicts from the tracking table when the limit has fallen. */
    private static final int EVICTIONS_PER_CALL_MAX = 1000;
    /** One command may always grow the table by this much. */
    private static final long UNCHECKED_BYTES_MAX = 4 << 20;
    /** Approximate overhead of a changed key that waits for its broadcast. */
    private static final long CHANGED_KEY_BYTES = 112;

    private static final long LOG_MILLIS = 60_000;

    /**
     * The BCAST clients of one prefix, and the changed keys not yet announced, each with the ID of the writing client
     * or 0.
     */
    private static final class Prefix {
        final Set<Session> clients = new LinkedHashSet<>();
        Map<ByteKey, Long> changed = new LinkedHashMap<>();
    }

    private final ClientRegistry registry;
    private final Instance instance;
    private final CommitRounds commits;
    private TrackedKeys readers;
    private LongUnaryOperator bytesMax = _ -> Long.MAX_VALUE;
    /** The size of the table after the last {@link #forgetKeysBeyondLimit}. */
    private long checkedBytes;
    /** The size of the changed keys that BCAST clients have yet to receive. */
    private long changedBytes;

    private long nextLogMillis;

    private final Map<ByteKey, Prefix> prefixes = new LinkedHashMap<>();
    private final Replies encoded = new Replies();
    private int clients;

    private @Nullable Session running;
    /** Keys to invalidate for the current client after its reply. */
    private final List<byte[]> held = new ArrayList<>();

    private boolean emptied;
    private boolean unsettled;
    private boolean sendScheduled;

    Tracking(ClientRegistry registry, Instance instance, CommitRounds commits) {
        this.commits = commits;
        this.registry = registry;
        this.instance = instance;
        readers = newTable(registry);
    }

    private static TrackedKeys newTable(ClientRegistry registry) {
        return new TrackedKeys(id -> registry.get(id) != null);
    }

    /** Sets the function from the table's size to its limit, both in bytes. */
    public void limitBy(LongUnaryOperator limit) {
        bytesMax = limit;
    }

    // ------------------------------------------------------------------ statistics

    /** Returns the number of clients with tracking on. */
    public int clients() {
        return clients;
    }

    /** Returns the number of tracked keys. */
    public int keys() {
        return readers.size();
    }

    /** Returns the number of tracked (key, client) pairs. */
    public long items() {
        return readers.items();
    }

    /** Returns the memory of the table and of pending invalidations. Prefixes count as memory of their clients. */
    public long heapBytes() {
        return readers.heapBytes() + changedBytes;
    }

    /** Returns the number of registered BCAST prefixes. */
    public int prefixes() {
        return prefixes.size();
    }

    /** Returns whether any client has tracking on. */
    public boolean isActive() {
        return clients > 0;
    }

    // ------------------------------------------------------------------ clients

    /** Turns tracking on for the client, or changes its mode. BCAST prefixes registered earlier are kept. */
    public void enable(Session session, TrackingMode mode) {
        TrackingMode before = session.tracking();
        if (before == null) {
            clients++;
        } else {
            before.prefixes().forEach(mode::addPrefix);
        }
        session.track(mode);
        for (ByteKey prefix : mode.prefixes()) {
            prefixes.computeIfAbsent(prefix, p -> new Prefix()).clients.add(session);
        }
    }

    /** Turns tracking off for the client. */
    public void disable(Session session) {
        TrackingMode mode = session.tracking();
        if (mode == null) {
            return;
        }
        session.track(null);
        clients--;
        for (ByteKey name : mode.prefixes()) {
            Prefix prefix = prefixes.get(name);
            if (prefix != null && prefix.clients.remove(session) && prefix.clients.isEmpty()) {
                prefixes.remove(name);
            }
        }
        if (clients == 0) {
            forgetReaders();
        }
    }

    private void forgetReaders() {
        if (readers.size() > 0) {
            readers = newTable(registry);
        }
        checkedBytes = 0;
    }

    // ------------------------------------------------------------------ command lifecycle

    /** Called before a client's command runs. */
    public void begin(Session session) {
        running = session;
    }

    /** Returns whether the keys that the client's current command reads must be recorded. */
    public static boolean tracksReads(Session session) {
        TrackingMode mode = session.tracking();
        return mode != null && !mode.broadcast && (mode.isCaching() ? !mode.optOut : !mode.optIn);
    }

    /** Records the client as a reader of the key. */
    public void hasRead(Session session, byte[] key) {
        readers.add(key, session.id());
        long growth = readers.heapBytes() - checkedBytes;
        if (growth > UNCHECKED_BYTES_MAX && growth > bytesMax.applyAsLong(checkedBytes) / 2) {
            // A client receives invalidations only after its reply, so evicting single keys now would free nothing.
            logLimit("all keys");
            emptied();
        }
    }

    /**
     * Called after a command's reply. Sends pending invalidations, and resets CLIENT CACHING, which applies to one
     * command or transaction.
     */
    public void end(Session session, boolean keepsCaching) {
        running = null;
        TrackingMode mode = session.tracking();
        if (mode != null && mode.isCaching() && !session.inTransaction() && !keepsCaching) {
            mode.endCaching();
        }
        if (unsettled) {
            sendPending(session);
        }
    }

    /** The saved state of a command that is suspended while other clients are served. */
    public record Unfinished(@Nullable Session session, boolean unsettled) {}

    /** Suspends the current command. Its pending invalidations are sent when it ends. */
    public Unfinished suspend() {
        Unfinished interrupted = new Unfinished(running, unsettled);
        running = null;
        unsettled = false;
        return interrupted;
    }

    /** Resumes a command that {@link #suspend} suspended. */
    public void resume(Unfinished interrupted) {
        running = interrupted.session;
        unsettled |= interrupted.unsettled;
    }

    /**
     * Evicts keys beyond tracking-table-max-keys or the memory limit, and sends invalidations to their readers. Called before each
     * command, and also periodically in case no command follows the one that lowered the limit.
     */
    public void forgetKeysBeyondLimit() {
        long keysMax = instance.settings().trackingTableMaxKeys;
        long limit = bytesMax.applyAsLong(readers.heapBytes());
        if (readers.heapBytes() > limit) {
            logLimit("some keys");
        }
        // The last command's growth is evicted in any case, or long MGETs would outrun the eviction.
        for (int i = 0; i < EVICTIONS_PER_CALL_MAX || readers.heapBytes() > checkedBytes; i++) {
            if (readers.heapBytes() <= limit && (keysMax == 0 || readers.size() <= keysMax)) {
                break;
            }
            invalidateReaders(readers.removeOldest());
        }
        checkedBytes = readers.heapBytes();
    }

    private void logLimit(String invalidated) {
        if (instance.clock.nowMillis() >= nextLogMillis) {
            nextLogMillis = instance.clock.nowMillis() + LOG_MILLIS;
            instance.log.log(
                    Level.WARNING,
                    "The tracking table has reached its memory limit of "
                            + (bytesMax.applyAsLong(readers.heapBytes()) >> 20) + " MB with " + readers.size()
                            + " keys, so " + invalidated + " are invalidated. Lower tracking-table-max-keys, use BCAST,"
                            + " or give the server more memory.");
        }
    }

    // ------------------------------------------------------------------ changes

    /**
     * Invalidates a modified or deleted key.
     *
     * @param byCommand true if the current client changed the key, false if it expired
     */
    public void touched(byte[] key, boolean byCommand) {
        for (Map.Entry<ByteKey, Prefix> prefix : prefixes.entrySet()) {
            if (startsWith(key, prefix.getKey().bytes())) {
                Session by = byCommand ? running : null;
                Long earlier = prefix.getValue().changed.put(new ByteKey(key), by == null ? 0 : by.id());
                changedBytes += earlier == null ? CHANGED_KEY_BYTES + key.length : 0;
                unsettled = true;
            }
        }
        TrackedKeys.Readers removed = readers.remove(key);
        if (removed != null) {
            invalidateReaders(removed);
        }
        schedulePendingIfNeeded();
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    private void invalidateReaders(TrackedKeys.Readers removed) {
        byte[] key = removed.key();
        for (long id : removed.ids()) {
            Session reader = registry.get(id);
            TrackingMode mode = reader == null ? null : reader.tracking();
            if (reader == null || mode == null || mode.broadcast || mode.noLoop && reader == running) {
                continue;
            }
            if (reader == running) {
                held.add(key);
                unsettled = true;
            } else {
                invalidate(reader, mode, List.of(new ByteKey(key)));
            }
        }
    }

    /** Invalidates all keys, for example after a database was flushed. */
    public void emptied() {
        emptied = true;
        unsettled = true;
        forgetReaders();
        schedulePendingIfNeeded();
    }

    /** Schedules the sending of invalidations that arose outside a command, such as from expiry. */
    private void schedulePendingIfNeeded() {
        if (unsettled && running == null && !sendScheduled) {
            sendScheduled = true;
            instance.clock.after(1, () -> {
                sendScheduled = false;
                if (running == null) {
                    sendPending(null);
                }
            });
        }
    }

    /** Sends pending invalidations between commands, so that they are not attributed to the next command. */
    public void sendPendingBetweenCommands() {
        if (unsettled && running == null) {
            sendPending(null);
        }
    }

    private void sendPending(@Nullable Session ran) {
        unsettled = false;
        TrackingMode mode = ran == null ? null : ran.tracking();
        for (byte[] key : held) {
            if (ran != null && mode != null) {
                invalidate(ran, mode, List.of(new ByteKey(key)));
            }
        }
        held.clear();
        if (emptied) {
            emptied = false;
            for (Session session : registry.all()) {
                if (session.tracking() != null) {
                    invalidate(session, session.tracking(), null);
                }
            }
        }
        prefixes.values().forEach(this::broadcast);
        changedBytes = 0;
    }

    private void broadcast(Prefix prefix) {
        if (prefix.changed.isEmpty()) {
            return;
        }
        List<ByteKey> all = List.copyOf(prefix.changed.keySet());
        for (Session session : prefix.clients) {
            TrackingMode mode = session.tracking();
            if (mode != null) {
                List<ByteKey> keys = mode.noLoop ? byOthers(prefix, session.id()) : all;
                if (!keys.isEmpty()) {
                    invalidate(session, mode, keys);
                }
            }
        }
        // Replace the map: clear() takes time proportional to its peak capacity, and this runs after every write.
        prefix.changed = new LinkedHashMap<>();
    }

    private static List<ByteKey> byOthers(Prefix prefix, long id) {
        List<ByteKey> keys = new ArrayList<>();
        prefix.changed.forEach((key, by) -> {
            if (by != id) {
                keys.add(key);
            }
        });
        return keys;
    }

    // ------------------------------------------------------------------ messages

    /** Sends an invalidation for the keys, or for all keys if null, to the client or its REDIRECT target. */
    private void invalidate(Session session, TrackingMode mode, @Nullable List<ByteKey> keys) {
        Session hearer = session;
        if (mode.redirect != 0) {
            Session other = registry.get(mode.redirect);
            if (other == null) {
                notifyRedirectBroken(session, mode);
                return;
            }
            hearer = other;
        }
        encoded.clear();
        encoded.setProtocol(hearer.replies().protocol());
        if (hearer.replies().protocol() == 3) {
            encoded.array(2);
            encoded.bulk(INVALIDATE);
        } else if (mode.redirect != 0 && hearer.isSubscribed()) {
            encoded.array(3);
            encoded.bulk(MESSAGE);
            encoded.bulk(CHANNEL);
        } else {
            return;
        }
        if (keys == null) {
            encoded.nil();
        } else {
            encoded.array(keys.size());
            keys.forEach(key -> encoded.bulk(key.bytes()));
        }
        send(hearer);
    }

    private void notifyRedirectBroken(Session session, TrackingMode mode) {
        mode.breakRedirect();
        if (session.replies().protocol() == 3) {
            encoded.clear();
            encoded.array(2);
            encoded.bulk(REDIRECT_BROKEN);
            encoded.integer(mode.redirect);
            send(session);
        }
    }

    private void send(Session session) {
        commits.await(session);
        session.replies().message(encoded, null);
        session.push();
    }
}
