package dev.vedette.store.state.dataset;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.DatabaseUse;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.WatchedKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keyspace events {@code overwritten} and {@code type_changed}. While their classes are enabled, it records
 * the type of each key before a write command runs, so that the write paths of the keyspace need no hooks.
 */
public final class OverwriteEvents {

    /** The events of commands that replace a whole value. */
    private static final Set<String> REPLACING = Set.of(
            "set",
            "sortstore",
            "sunionstore",
            "sinterstore",
            "sdiffstore",
            "zunionstore",
            "zinterstore",
            "zdiffstore",
            "zrangestore",
            "geosearchstore",
            "georadiusstore");

    /** The same, for commands whose own event comes first. */
    private static final Set<String> REPLACING_AFTER = Set.of("rename_to", "copy_to", "restore");

    private final Map<WatchedKey, ValueType> types = new HashMap<>();
    private @Nullable Keyspace keyspace;

    /** Records the types of the keys that a command names, in every database that it accesses. */
    public void beforeCommand(Keyspace current, int selected, CommandSpec<?> command, Args args) {
        keyspace = current;
        types.clear();
        List<KeyPositions.Key> keys = command.has(CommandFlag.WRITE) ? KeyPositions.of(command, args) : null;
        if (keys == null) {
            return;
        }
        DatabaseUse use = command.databases();
        for (KeyPositions.Key key : keys) {
            record(selected, args.bytes(key.arg()));
            for (int arg : use == null ? List.<Integer>of() : use.arguments(args)) {
                if (args.isInteger(arg) && args.integer(arg) >= 0 && args.integer(arg) < current.databaseCount()) {
                    record((int) args.integer(arg), args.bytes(key.arg()));
                }
            }
        }
    }

    /** Records and returns a key's current type, or returns null if the key is missing. */
    private @Nullable ValueType record(int database, byte[] name) {
        Object entry = keyspace == null ? null : keyspace.database(database).peek(name, 0, name.length);
        ValueType type = entry == null ? null : Entries.type(entry);
        if (type != null) {
            types.put(new WatchedKey(database, new ByteKey(name)), type);
        }
        return type;
    }

    /** Publishes a command's event, together with the events for the value that the command replaced, if any. */
    void publish(
            NotifyClass notifyClass, String event, byte[] name, int database, BiConsumer<NotifyClass, String> out) {
        boolean ownFirst = !REPLACING.contains(event);
        if (ownFirst) {
            out.accept(notifyClass, event);
        }
        if (!ownFirst || REPLACING_AFTER.contains(event)) {
            ValueType before = types.get(new WatchedKey(database, new ByteKey(name)));
            ValueType after = record(database, name);
            if (before != null) {
                out.accept(NotifyClass.OVERWRITTEN, "overwritten");
                if (after != null && after != before) {
                    out.accept(NotifyClass.TYPE_CHANGED, "type_changed");
                }
            }
        }
        if (!ownFirst) {
            out.accept(notifyClass, event);
        }
    }
}
