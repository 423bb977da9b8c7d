package dev.vedette.store.state.dataset;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.KeyspaceListener;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.store.state.change.KeyOffsets;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.KeyWaits;
import dev.vedette.store.state.client.PubSub;
import dev.vedette.store.state.client.Tracking;
import dev.vedette.store.state.client.Watches;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.wire.resp.HashSlot;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Dispatches key changes to WATCH, blocked clients, client tracking and keyspace event subscribers. It also propagates
 * expirations and evictions, but not the effects of commands. Thread: the store's event loop.
 */
public final class KeyChanges implements KeyspaceListener {

    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HDEL = "HDEL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

    public final OverwriteEvents overwrites = new OverwriteEvents();

    private final Watches watches;
    private final KeyWaits keyWaits;
    private final Tracking tracking;
    private final PubSub pubSub;
    private final ChangeStream changes;
    private final KeyOffsets offsets;
    private final Instance instance;
    private final ServerStats stats;
    private BitSet silentSlots = new BitSet();
    private Runnable onEmptied = () -> {};

    KeyChanges(ClientState clients, ChangeStream changes, KeyOffsets offsets, Instance instance, ServerStats stats) {
        this.watches = clients.watches;
        this.keyWaits = clients.keyWaits;
        this.tracking = clients.tracking;
        this.pubSub = clients.pubSub;
        this.changes = changes;
        this.offsets = offsets;
        this.instance = instance;
        this.stats = stats;
    }

    /** Suppresses the keyspace events of these hash slots, whose keys a migration copies or deletes. */
    public void setSilentSlots(BitSet slots) {
        silentSlots = slots;
    }

    /** Sets the listener that runs before a database is flushed or replaced. */
    public void onEmptied(Runnable listener) {
        onEmptied = listener;
    }

    private boolean isSilent(byte[] key) {
        return !silentSlots.isEmpty() && silentSlots.get(HashSlot.of(key));
    }

    /** Publishes a keyspace event if notify-keyspace-events enables its class. */
    public void publish(NotifyClass notifyClass, String event, byte[] key, int database) {
        if ((instance.settings().notifyBits & NotifyClass.OVERWRITES) == 0) {
            send(notifyClass, event, key, database);
        } else {
            overwrites.publish(notifyClass, event, key, database, (kind, name) -> send(kind, name, key, database));
        }
    }

    /** Publishes an event for fields of a hash if notify-keyspace-events enables it. */
    public void publishFields(String event, byte[] key, int database, List<byte[]> fields) {
        if ((instance.settings().notifyBits & NotifyClass.HASH.bit()) != 0
                && (instance.settings().notifyBits & NotifyClass.SUBKEYS) != 0
                && !isSilent(key)) {
            FieldEvents.publish(pubSub, instance.settings().notifyBits, event, key, database, fields);
        }
    }

    private void send(NotifyClass notifyClass, String event, byte[] key, int database) {
        int bits = instance.settings().notifyBits;
        if ((bits & notifyClass.bit()) == 0 || isSilent(key)) {
            return;
        }
        if ((bits & NotifyClass.KEYSPACE.bit()) != 0) {
            byte[] prefix = ("__keyspace@" + database + "__:").getBytes(StandardCharsets.US_ASCII);
            byte[] channel = Arrays.copyOf(prefix, prefix.length + key.length);
            System.arraycopy(key, 0, channel, prefix.length, key.length);
            pubSub.publish(channel, event.getBytes(StandardCharsets.US_ASCII));
        }
        if ((bits & NotifyClass.KEYEVENT.bit()) != 0) {
            pubSub.publish(("__keyevent@" + database + "__:" + event).getBytes(StandardCharsets.US_ASCII), key);
        }
    }

    /** Notifies WATCH, blocked clients and client tracking that a key was modified or deleted. */
    public void touched(Database database, byte[] key) {
        if (instance.settings().lrm) {
            database.markModified(key);
        }
        touched(database, key, true);
    }

    private void touched(Database database, byte[] key, boolean byCommand) {
        watches.touched(database, key);
        if (keyWaits.hasWaitsThatFailOnDelete()) {
            keyWaits.keyTouched(database.number(), key);
        }
        if (tracking.isActive()) {
            tracking.touched(key, byCommand);
        }
    }

    /** The same for a key argument. Does not allocate unless a client may need the notification. */
    public void touched(Database database, Args args, int arg) {
        if (instance.settings().lrm || tracking.isActive() || keyWaits.hasWaitsThatFailOnDelete()) {
            touched(database, args.bytes(arg));
        } else {
            watches.touched(database, args, arg);
        }
    }

    /** Notifies WATCH, blocked clients and client tracking that a database is about to be flushed. */
    public void emptied(Database database) {
        onEmptied.run();
        watches.databaseChanged(database, database);
        if (keyWaits.hasWaitsThatFailOnDelete()) {
            keyWaits.databaseEmptied(database.number());
        }
        if (tracking.isActive()) {
            tracking.emptied();
        }
    }

    /** Like {@link #emptied}, for a database whose content a load replaces. Blocked clients retry their keys. */
    public void reloaded(Database database) {
        emptied(database);
        keyWaits.databaseChanged(database.number());
    }

    /**
     * Returns whether changes are written to the change stream. False while a replica applies a command from its
     * master, because it forwards the master's bytes instead.
     */
    public boolean propagates() {
        return changes.wantsEffects();
    }

    /** Counts, announces and propagates the eviction of a key. */
    public void evicted(Database database, byte[] key) {
        stats.increment(Counter.EVICTED_KEYS);
        touched(database, key);
        publish(NotifyClass.EVICTED, "evicted", key, database.number());
        if (propagates()) {
            changes.add(database.number(), instance.settings().lazyfreeLazyEviction ? UNLINK : DEL, key);
            offsets.removed(key);
        }
    }

    @Override
    public void expired(Database database, byte[] key, boolean large) {
        stats.increment(Counter.EXPIRED_KEYS);
        stats.add(Counter.LAZY_FREED_OBJECTS, large && instance.settings().lazyfreeLazyExpire ? 1 : 0);
        if (propagates()) {
            changes.add(database.number(), instance.settings().lazyfreeLazyExpire ? UNLINK : DEL, key);
            offsets.removed(key);
        }
        publish(NotifyClass.EXPIRED, "expired", key, database.number());
        touched(database, key, false);
    }

    @Override
    public void fieldsExpired(Database database, byte[] key, List<byte[]> parts, boolean emptied) {
        stats.add(Counter.EXPIRED_FIELDS, parts.size());
        if (propagates()) {
            byte[][] words = new byte[2 + parts.size()][];
            words[0] = HDEL;
            words[1] = key;
            for (int i = 0; i < parts.size(); i++) {
                words[2 + i] = parts.get(i);
            }
            changes.add(database.number(), words);
            offsets.removed(key);
        }
        publish(NotifyClass.HASH, "hexpired", key, database.number());
        publishFields("hexpired", key, database.number(), parts);
        if (emptied) {
            publish(NotifyClass.GENERIC, "del", key, database.number());
        }
        touched(database, key, false);
    }

    @Override
    public void added(Database database, Object entry) {
        if (instance.settings().notifyBits != 0) {
            publish(NotifyClass.NEW, "new", Entries.key(entry), database.number());
        }
        if (!Entries.isString(entry)) {
            keyWaits.keyAdded(database.number(), Entries.key(entry));
        }
    }

    @Override
    public void replaced(Database database, Object entry) {
        // Clients blocked in XREADGROUP must be woken, because their group was deleted with the old stream.
        // Those in BLMOVEM may now find enough elements.
        if (!keyWaits.isEmpty()
                && (Entries.type(entry) == ValueType.LIST
                        || (keyWaits.hasWaitsThatFailOnDelete() && Entries.type(entry) == ValueType.STREAM))) {
            keyWaits.keyAdded(database.number(), Entries.key(entry));
        }
    }
}
