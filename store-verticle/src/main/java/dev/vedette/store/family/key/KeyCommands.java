package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.ALWAYS_TOUCHES;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.OVERWRITE_INSERT;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.REMOVE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.DatabaseUse;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.type.DataTypes;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Commands for keys of any type: DEL, EXISTS, TYPE, RENAME, COPY, MOVE and OBJECT. */
public final class KeyCommands {

    private static final String SUM_TIP = "response_policy:agg_sum";
    private static final String SHARDS_TIP = "request_policy:multi_shard";

    private static final String SWITCHING =
            " Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.";
    private static final String NOT_LFU =
            "ERR An LFU maxmemory policy is not selected, access frequency not tracked." + SWITCHING;
    private static final String LFU = "ERR An LFU maxmemory policy is selected, idle time not tracked." + SWITCHING;

    public static final List<Command> FAMILY = List.of(
            command("del", "Deletes keys.")
                    .complexity("O(N) for N keys; memory is reclaimed later.")
                    .arity(-2)
                    .flags(WRITE)
                    .acl(KEYSPACE)
                    .keys(range(1, -1, 1, REMOVE))
                    .tips(SHARDS_TIP, SUM_TIP)
                    .runs(call -> remove(call, call.settings().lazyfreeLazyUserDel)),
            command("unlink", "Deletes keys, like DEL. Neither command waits for memory to be freed.")
                    .since("4.0.0")
                    .complexity("O(N) for N keys; memory is reclaimed later.")
                    .arity(-2)
                    .flags(WRITE, FAST)
                    .acl(KEYSPACE)
                    .keys(range(1, -1, 1, REMOVE))
                    .tips(SHARDS_TIP, SUM_TIP)
                    .runs(call -> remove(call, true)),
            command("exists", "Counts how many of the given keys exist.")
                    .complexity("O(N) for N keys.")
                    .arity(-2)
                    .flags(READONLY, FAST)
                    .acl(KEYSPACE)
                    .keys(range(1, -1, 1, PROBE))
                    .tips(SHARDS_TIP, SUM_TIP)
                    .runs(KeyCommands::exists),
            command("touch", "Updates the last access time of keys and returns how many exist.")
                    .since("3.2.1")
                    .complexity("O(N) for N keys.")
                    .arity(-2)
                    .flags(READONLY, FAST, ALWAYS_TOUCHES)
                    .acl(KEYSPACE)
                    .keys(range(1, -1, 1, PROBE))
                    .tips(SHARDS_TIP, SUM_TIP)
                    .runs(KeyCommands::touch),
            command("type", "Returns the type of the value at a key.")
                    .arity(2)
                    .flags(READONLY, FAST)
                    .acl(KEYSPACE)
                    .keys(at(1, PROBE))
                    .runs(KeyCommands::type),
            command("rename", "Renames a key, overwriting the destination.")
                    .arity(3)
                    .flags(WRITE)
                    .acl(KEYSPACE)
                    .keys(at(1, ACCESS_DELETE), at(2, OVERWRITE))
                    .runs(KeyCommands::rename),
            command("renamenx", "Renames a key unless the destination exists.")
                    .arity(3)
                    .flags(WRITE, FAST)
                    .acl(KEYSPACE)
                    .keys(at(1, ACCESS_DELETE), at(2, OVERWRITE_INSERT))
                    .runs(KeyCommands::renamenx),
            command("copy", "Copies a value to another key, optionally in another database.")
                    .since("6.2.0")
                    .complexity("O(N) for a collection of N elements, O(1) for a string.")
                    .arity(-3)
                    .flags(WRITE, DENYOOM)
                    .acl(KEYSPACE)
                    .keys(at(1, READ), at(2, OVERWRITE))
                    .databases(DatabaseUse.after("db", 3))
                    .runs(KeyCommands::copy),
            command("move", "Moves a key to another database unless it exists there.")
                    .arity(3)
                    .flags(WRITE, FAST)
                    .acl(KEYSPACE)
                    .keys(at(1, ACCESS_UPDATE))
                    .databases(DatabaseUse.at(2))
                    .runs(KeyCommands::move),
            command("object", "Inspects how values are stored. See the subcommands.")
                    .since("2.2.3")
                    .complexity("Depends on the subcommand.")
                    .arity(-2)
                    .sub(
                            Help.of(
                                            "object",
                                            "6.2.0",
                                            "ENCODING <key>",
                                            "    Show the value's internal encoding.",
                                            "FREQ <key>",
                                            "    Show the key's logarithmic access frequency counter (LFU).",
                                            "IDLETIME <key>",
                                            "    Show the approximate number of seconds since the key was last accessed.",
                                            "REFCOUNT <key>",
                                            "    Show the value's reference count. Small integers are reported as shared.")
                                    .group("generic")
                                    .acl(KEYSPACE),
                            object("freq", "Returns a key's logarithmic access frequency counter (LFU).", "4.0.0")
                                    .runs(KeyCommands::objectFreq),
                            object("idletime", "Returns the number of seconds since a key was last accessed.", "2.2.3")
                                    .runs(KeyCommands::objectIdletime),
                            object("encoding", "Returns a value's internal encoding.", "2.2.3")
                                    .runs(call -> object(
                                            call, (c, entry) -> c.out().bulk(DataTypes.encoding(entry, c.settings())))),
                            object("refcount", "Returns a value's reference count.", "2.2.3")
                                    .runs(call ->
                                            object(call, (c, entry) -> c.out().integer(1)))));

    private static Command object(String name, String summary, String since) {
        return command(name, summary)
                .since(since)
                .arity(3)
                .flags(READONLY)
                .acl(KEYSPACE)
                .keys(at(2, PROBE))
                .tips("nondeterministic_output");
    }

    private KeyCommands() {}

    // ------------------------------------------------------------------ deletion and existence

    private static void remove(Call call, boolean lazily) {
        long largeBefore = call.keyspace().largeValuesRemoved();
        int removed = 0;
        for (int i = 1; i < call.argc(); i++) {
            call.prefetchKeys(i, 1);
            if (call.remove(i)) {
                call.modified(i, NotifyClass.GENERIC, "del");
                removed++;
            }
        }
        if (lazily) {
            call.stats().add(Counter.LAZY_FREED_OBJECTS, call.keyspace().largeValuesRemoved() - largeBefore);
        }
        call.out().integer(removed);
    }

    private static void exists(Call call) {
        int present = 0;
        for (int i = 1; i < call.argc(); i++) {
            call.prefetchKeys(i, 1);
            if (call.hasDeferrableFields(i)) {
                call.stats().increment(Counter.KEYSPACE_HITS);
                present++;
            } else if (call.lookupNoTouch(i) != null) {
                present++;
            }
        }
        call.out().integer(present);
    }

    private static void touch(Call call) {
        int present = 0;
        for (int i = 1; i < call.argc(); i++) {
            call.prefetchKeys(i, 1);
            if (call.lookup(i) != null) {
                present++;
            }
        }
        call.out().integer(present);
    }

    private static void type(Call call) {
        Object entry = call.lookupNoTouch(1);
        call.out().simple(entry == null ? "none" : Entries.typeName(entry));
    }

    // ------------------------------------------------------------------ rename, move and copy

    private static void rename(Call call) {
        if (renameKey(call, false)) {
            call.out().ok();
        }
    }

    private static void renamenx(Call call) {
        if (renameKey(call, true)) {
            call.out().integer(1);
        }
    }

    /**
     * Renames the key. Returns true if the caller should send the success reply, or false if a reply has already been
     * sent. For RENAME, renaming a key to itself succeeds.
     */
    private static boolean renameKey(Call call, boolean onlyIfFree) {
        Object entry = call.lookupForWrite(1);
        if (entry == null) {
            call.fail(Errors.NO_SUCH_KEY);
            return false;
        }
        boolean same = call.args().same(1, 2);
        if (onlyIfFree && (same || call.lookupForWrite(2) != null)) {
            call.out().integer(0);
            return false;
        }
        if (same) {
            return true;
        }
        Value moduleValue = Entries.type(entry) == ValueType.MODULE ? Entries.value(entry) : null;
        if (moduleValue != null) {
            DataTypes.of(moduleValue).beforeRename(moduleValue, call.bytes(2), call.otherKeys());
        }
        put(call, call.db(), 2, entry);
        call.remove(1);
        call.modified(1, NotifyClass.GENERIC, "rename_from");
        call.touched(2, NotifyClass.GENERIC, "rename_to");
        return true;
    }

    private static void put(Call call, Database database, int keyArg, Object entry) {
        Args args = call.args();
        database.putEntry(args.array(keyArg), args.offset(keyArg), args.length(keyArg), entry, Entries.expireAt(entry));
    }

    private static boolean containsKey(Call call, Database database, int keyArg) {
        Args args = call.args();
        return database.lookupForWrite(args.array(keyArg), args.offset(keyArg), args.length(keyArg)) != null;
    }

    private static void move(Call call) {
        if (call.inClusterMode()) {
            call.fail("ERR MOVE is not allowed in cluster mode");
            return;
        }
        Database target = databaseArg(call, 2);
        if (target == null) {
            return;
        }
        if (target == call.db()) {
            call.fail(Errors.SAME_OBJECT);
            return;
        }
        Object entry = call.lookupForWrite(1);
        if (entry == null || containsKey(call, target, 1)) {
            call.out().integer(0);
            return;
        }
        put(call, target, 1, entry);
        call.remove(1);
        call.modified(1, NotifyClass.GENERIC, "move_from");
        call.touched(target.number(), call.bytes(1), NotifyClass.GENERIC, "move_to");
        call.out().integer(1);
    }

    private static @Nullable Database databaseArg(Call call, int arg) {
        int number = call.intArg(arg);
        if (call.failed()) {
            return null;
        }
        if (number < 0 || number >= call.keyspace().databaseCount()) {
            call.fail("ERR DB index is out of range");
            return null;
        }
        return call.db(number);
    }

    private static void copy(Call call) {
        Args args = call.args();
        Database target = call.db();
        boolean replace = false;
        for (int i = 3; i < args.count(); i++) {
            if (args.is(i, "replace")) {
                replace = true;
            } else if (args.is(i, "db") && i + 1 < args.count()) {
                if (call.inClusterMode() && args.isInteger(i + 1) && args.integer(i + 1) != 0) {
                    call.fail("ERR Copying to another database is not allowed in cluster mode");
                    return;
                }
                target = databaseArg(call, ++i);
                if (target == null) {
                    return;
                }
            } else {
                call.fail(Errors.SYNTAX);
                return;
            }
        }
        if (target == call.db() && args.same(1, 2)) {
            call.fail(Errors.SAME_OBJECT);
            return;
        }
        copyTo(call, target, replace);
    }

    private static void copyTo(Call call, Database target, boolean replace) {
        Object entry = call.lookup(1);
        if (entry == null || containsKey(call, target, 2) && !replace) {
            call.out().integer(0);
            return;
        }
        Value value = Entries.value(entry);
        if (value != null && !new WorkingMemory(call).fitsCopyOf(value)) {
            return;
        }
        Args args = call.args();
        target.remove(args.array(2), args.offset(2), args.length(2));
        if (value == null) {
            put(call, target, 2, entry);
        } else {
            long expireAt = Entries.expireAt(entry);
            Value copy = value.copy();
            target.put(args.array(2), args.offset(2), args.length(2), copy, expireAt);
            if (!DataTypes.of(copy).redisCanCopy()) {
                CopyPropagation.rewrite(call, copy, expireAt, target.number());
            }
        }
        call.modified(target.number(), call.bytes(2), NotifyClass.GENERIC, "copy_to");
        call.out().integer(1);
    }

    // ------------------------------------------------------------------ OBJECT

    private static void object(Call call, BiConsumer<Call, Object> answer) {
        Object entry = call.lookupNoNotify(2);
        if (entry == null) {
            call.out().nil();
        } else {
            answer.accept(call, entry);
        }
    }

    private static void objectFreq(Call call) {
        object(call, (c, entry) -> {
            if (c.keyspace().isLfu()) {
                c.out()
                        .integer(Access.counter(
                                Entries.access(entry),
                                c.nowMillis(),
                                c.keyspace().lfuDecayMinutes()));
            } else {
                c.fail(NOT_LFU);
            }
        });
    }

    private static void objectIdletime(Call call) {
        object(call, (c, entry) -> {
            if (c.keyspace().isLfu()) {
                c.fail(LFU);
            } else {
                c.out().integer(Access.idleSeconds(Entries.access(entry), c.nowMillis()));
            }
        });
    }
}
