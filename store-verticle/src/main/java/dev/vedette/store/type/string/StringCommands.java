package dev.vedette.store.type.string;

import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.MOVABLEKEYS;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.STORES_STRINGS;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.OVERWRITE_INSERT;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.VARIABLE_UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.PagedArgument;
import dev.vedette.store.platform.number.LongDoubles;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** String commands: GET, SET, INCR and related commands. */
final class StringCommands {

    private static final byte[] SET = ByteText.bytes("SET");
    private static final byte[] MSET = ByteText.bytes("MSET");
    private static final byte[] PXAT = ByteText.bytes("PXAT");
    private static final byte[] KEEPTTL = ByteText.bytes("KEEPTTL");
    static final byte[] DEL = ByteText.bytes("DEL");
    private static final byte[] PERSIST = ByteText.bytes("PERSIST");
    private static final byte[] PEXPIREAT = ByteText.bytes("PEXPIREAT");
    private static final byte[] EMPTY = new byte[0];
    /** Maximum string length that fits in a Java array, regardless of proto-max-bulk-len. */
    private static final long LENGTH_MAX = Integer.MAX_VALUE - 64;

    private static final String SUBSTRING_COMPLEXITY = "O(N) for N bytes returned.";

    public static final List<Command> FAMILY = List.of(
            string("get", "Reads the string at a key.")
                    .arity(2)
                    .flags(READONLY, FAST)
                    .keys(at(1, READ))
                    .runs(StringCommands::get),
            string("set", "Stores a string at a key, replacing any value, with an optional condition and TTL.")
                    .arity(-3)
                    .flags(WRITE, DENYOOM, STORES_STRINGS)
                    .keys(at(1, VARIABLE_UPDATE))
                    .keyFlags(StringCommands::setKeyFlags)
                    .runs(StringCommands::set),
            string("getex", "Reads the string at a key and optionally sets or removes its TTL.")
                    .since("6.2.0")
                    .arity(-2)
                    .flags(WRITE, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(StringCommands::getex),
            string("getdel", "Reads the string at a key and deletes the key.")
                    .since("6.2.0")
                    .arity(2)
                    .flags(WRITE, FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(StringCommands::getdel),
            string("getset", "Stores a string and returns the previous value.")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST, STORES_STRINGS)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(StringCommands::getset),
            string("setnx", "Stores a string unless the key exists.")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST, STORES_STRINGS)
                    .keys(at(1, OVERWRITE_INSERT))
                    .runs(StringCommands::setnx),
            string("setex", "Stores a string with a TTL in seconds.")
                    .since("2.0.0")
                    .arity(4)
                    .flags(WRITE, DENYOOM, STORES_STRINGS)
                    .keys(at(1, OVERWRITE))
                    .runs(call -> setGeneric(call, 3, SetOptions.timed(SetOptions.EX, 2))),
            string("psetex", "Stores a string with a TTL in milliseconds.")
                    .since("2.6.0")
                    .arity(4)
                    .flags(WRITE, DENYOOM, STORES_STRINGS)
                    .keys(at(1, OVERWRITE))
                    .runs(call -> setGeneric(call, 3, SetOptions.timed(SetOptions.PX, 2))),
            string("mget", "Reads the strings at several keys.")
                    .complexity("O(N) for N keys.")
                    .arity(-2)
                    .flags(READONLY, FAST)
                    .keys(range(1, -1, 1, READ))
                    .tips("request_policy:multi_shard")
                    .runs(StringCommands::mget),
            string("mset", "Stores several strings atomically.")
                    .since("1.0.1")
                    .complexity("O(N) for N keys.")
                    .arity(-3)
                    .flags(WRITE, DENYOOM, STORES_STRINGS)
                    .keys(range(1, -1, 2, OVERWRITE))
                    .tips("request_policy:multi_shard", "response_policy:all_succeeded")
                    .runs(StringCommands::mset),
            string("msetnx", "Stores several strings atomically, unless any of the keys exists.")
                    .since("1.0.1")
                    .complexity("O(N) for N keys.")
                    .arity(-3)
                    .flags(WRITE, DENYOOM, STORES_STRINGS)
                    .keys(range(1, -1, 2, OVERWRITE_INSERT))
                    .tips("request_policy:multi_shard", "response_policy:agg_min")
                    .runs(StringCommands::msetnx),
            string("msetex", "Stores several strings atomically, with an optional condition and a common TTL.")
                    .since("8.4.0")
                    .complexity("O(N) for N keys.")
                    .arity(-4)
                    .flags(WRITE, DENYOOM, MOVABLEKEYS, STORES_STRINGS)
                    .keys(new KeySpec(1, "", 0, new KeySpec.KeyNum(0, 1, 2), OVERWRITE))
                    .tips("request_policy:multi_shard", "response_policy:all_succeeded")
                    .runs(StringCommands::msetex),
            string("append", "Appends to a string and returns its new length.")
                    .since("2.0.0")
                    .complexity("Amortized O(1), because spare capacity is reserved.")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, INSERT))
                    .runs(StringCommands::append),
            string("strlen", "Returns a string's length in bytes.")
                    .since("2.2.0")
                    .arity(2)
                    .flags(READONLY, FAST)
                    .keys(at(1, PROBE))
                    .runs(StringCommands::strlen),
            string("getrange", "Reads a byte range of a string.")
                    .since("2.4.0")
                    .complexity(SUBSTRING_COMPLEXITY)
                    .arity(4)
                    .flags(READONLY)
                    .keys(at(1, READ))
                    .runs(StringCommands::getrange),
            string("substr", "Reads a byte range of a string. Former name of GETRANGE.")
                    .complexity(SUBSTRING_COMPLEXITY)
                    .arity(4)
                    .flags(READONLY)
                    .keys(at(1, READ))
                    .runs(StringCommands::getrange),
            string("setrange", "Overwrites a byte range of a string, extending the string as needed.")
                    .since("2.2.0")
                    .complexity("O(M) for M bytes written, including any zero padding.")
                    .arity(4)
                    .flags(WRITE, DENYOOM)
                    .keys(at(1, UPDATE))
                    .runs(StringCommands::setrange),
            string("incr", "Adds 1 to the integer at a key.")
                    .arity(2)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(call -> add(call, 1)),
            string("decr", "Subtracts 1 from the integer at a key.")
                    .arity(2)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(call -> add(call, -1)),
            string("incrby", "Adds the given amount to the integer at a key.")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(StringCommands::incrby),
            string("decrby", "Subtracts the given amount from the integer at a key.")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(StringCommands::decrby),
            string("incrbyfloat", "Adds the given amount to the floating-point number at a key.")
                    .since("2.6.0")
                    .arity(3)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(StringCommands::incrbyfloat),
            string("increx", "Adds to the number at a key within optional bounds, and optionally sets its TTL.")
                    .since("8.8.0")
                    .arity(-2)
                    .flags(WRITE, DENYOOM, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(BoundedIncrement::run),
            string("lcs", "Finds the longest common subsequence of two strings.")
                    .since("7.0.0")
                    .complexity("O(N*M) for strings of N and M bytes.")
                    .arity(-3)
                    .flags(READONLY)
                    .keys(range(1, 1, 1, READ))
                    .runs(LongestCommonSubsequence::run));

    private StringCommands() {}

    static Command string(String name, String summary) {
        return command(name, summary).group("string").acl(AclCategory.STRING);
    }

    // ------------------------------------------------------------------ reading

    private static void get(Call call) {
        replyOrNil(call);
    }

    /** Replies with the string at argument 1, nil or WRONGTYPE. Returns the entry, or null if there is no string. */
    private static @Nullable Object replyOrNil(Call call) {
        Object entry = call.readString(1);
        if (entry != null) {
            call.replyString(entry);
        } else if (!call.failed()) {
            call.out().nil();
        }
        return entry;
    }

    private static void mget(Call call) {
        call.out().array(call.argc() - 1);
        for (int i = 1; i < call.argc(); i++) {
            call.prefetchKeys(i, 1);
            Object entry = call.lookup(i);
            if (entry != null && Entries.isString(entry)) {
                call.replyString(entry);
            } else {
                call.out().nil();
            }
        }
    }

    private static void strlen(Call call) {
        Object entry = call.readString(1);
        if (!call.failed()) {
            call.out().integer(entry == null ? 0 : Entries.stringLength(entry));
        }
    }

    private static void getrange(Call call) {
        long start = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        long end = call.integerArg(3);
        if (call.failed()) {
            return;
        }
        Object entry = call.readString(1);
        if (call.failed()) {
            return;
        }
        int length = entry == null ? 0 : Entries.stringLength(entry);
        boolean backwards = start < 0 && end < 0 && start > end;
        long from = Math.max(0, start < 0 ? length + start : start);
        long to = Math.min(length - 1L, Math.max(0, end < 0 ? length + end : end));
        if (entry == null || backwards || from > to) {
            call.out().bulk(EMPTY);

        } else {
            call.out().bulkOf(entry, (int) from, (int) (to - from + 1));
        }
    }

    // ------------------------------------------------------------------ writing whole strings

    private static void store(Call call, int keyArg, int valueArg, long expireAt) {
        setString(call, keyArg, valueArg, expireAt);
        call.modified(keyArg, NotifyClass.STRING, "set");
    }

    private static void setString(Call call, int keyArg, int valueArg, long expireAt) {
        Args args = call.args();
        if (args.longArgument(valueArg) instanceof PagedArgument value && value.hasPages()) {
            call.db().put(args.array(keyArg), args.offset(keyArg), args.length(keyArg), value.store(), expireAt);
            return;
        }
        call.db()
                .setString(
                        args.array(keyArg),
                        args.offset(keyArg),
                        args.length(keyArg),
                        args.array(valueArg),
                        args.offset(valueArg),
                        args.length(valueArg),
                        expireAt);
    }

    private static List<String> setKeyFlags(Args args) {
        if (SetOptions.reads(args)) {
            return ACCESS_UPDATE;
        }
        return SetOptions.comparisonArg(args) == 0 ? OVERWRITE : UPDATE;
    }

    private static void set(Call call) {
        if (call.argc() == 3) {
            store(call, 1, 2, -1);
            call.out().ok();
            return;
        }
        long options = SetOptions.ofSet(call, 3);
        if (!call.failed()) {
            setGeneric(call, 2, options);
        }
    }

    private static void setGeneric(Call call, int valueArg, long options) {
        long expireAt = -1;
        if (SetOptions.hasTime(options)) {
            expireAt = SetOptions.expireAt(call, options);
            if (call.failed()) {
                return;
            }
        }
        boolean compares = SetOptions.has(options, SetOptions.COMPARISON);
        boolean mismatch = compares && !comparisonHolds(call);
        if (call.failed()) {
            return;
        }
        boolean returnsOld = SetOptions.has(options, SetOptions.GET);
        if (returnsOld) {
            replyOrNil(call);
            if (call.failed()) {
                return;
            }
        }
        if (mismatch || SetOptions.has(options, SetOptions.NX | SetOptions.XX | SetOptions.KEEPTTL)) {
            Object present = call.lookupForWrite(1);
            if (mismatch || SetOptions.has(options, present == null ? SetOptions.XX : SetOptions.NX)) {
                if (!returnsOld) {
                    call.out().nil();
                }
                return;
            }
            if (SetOptions.has(options, SetOptions.KEEPTTL) && present != null) {
                expireAt = Entries.expireAt(present);
            }
        }
        if (SetOptions.hasTime(options) && call.isDue(expireAt)) {
            call.stats().increment(Counter.EXPIRED_KEYS);
            if (call.peek(1) != null) {
                remove(call, call.settings().lazyfreeLazyServerDel);
            }
        } else {
            storeAndPropagate(call, valueArg, options, expireAt);
        }
        if (!returnsOld) {
            call.out().ok();
        }
    }

    private static void storeAndPropagate(Call call, int valueArg, long options, long expireAt) {
        store(call, 1, valueArg, expireAt);
        if (SetOptions.hasTime(options)) {
            call.notifyOnly(1, NotifyClass.GENERIC, "expire");
            // A plain SET with PXAT is already in its propagated form.
            if (call.argc() != 5 || !SetOptions.has(options, SetOptions.PXAT)) {
                propagateSet(call, 1, valueArg, expireAt, false);
            }
        } else if (SetOptions.has(options, SetOptions.COMPARISON)) {
            propagateSet(call, 1, valueArg, -1, SetOptions.has(options, SetOptions.KEEPTTL));
        } else if (SetOptions.has(options, SetOptions.GET)) {
            propagateWithoutGet(call);
        }
    }

    private static boolean comparisonHolds(Call call) {
        int arg = SetOptions.comparisonArg(call.args());
        Object entry = call.writeString(1);
        return !call.failed()
                && Objects.requireNonNull(Comparison.of(call.args(), arg)).holds(call, entry, arg + 1);
    }

    /** Propagates an unconditional SET, with PXAT unless {@code expireAt} is -1, or else with an optional KEEPTTL. */
    static void propagateSet(Call call, int keyArg, byte[] value, long expireAt, boolean keepsTtl) {
        call.propagation().begin(expireAt != -1 ? 5 : keepsTtl ? 4 : 3, SET, keyArg);
        call.propagation().arg(value);
        propagateTtl(call, expireAt, keepsTtl);
    }

    private static void propagateSet(Call call, int keyArg, int valueArg, long expireAt, boolean keepsTtl) {
        call.propagation().begin(expireAt != -1 ? 5 : keepsTtl ? 4 : 3, SET, keyArg);
        call.propagation().copyArg(valueArg);
        propagateTtl(call, expireAt, keepsTtl);
    }

    private static void propagateTtl(Call call, long expireAt, boolean keepsTtl) {
        if (expireAt != -1) {
            call.propagation().arg(PXAT);
            call.propagation().integer(expireAt);
        } else if (keepsTtl) {
            call.propagation().arg(KEEPTTL);
        }
    }

    /** Propagates SET without its GET option, because replicas do not need the old value. */
    private static void propagateWithoutGet(Call call) {
        Args args = call.args();
        int kept = args.count();
        for (int i = 3; i < args.count(); i++) {
            if (args.is(i, "get")) {
                kept--;
            }
        }
        call.propagation().begin(kept);
        for (int i = 0; i < args.count(); i++) {
            if (i < 3 || !args.is(i, "get")) {
                call.propagation().copyArg(i);
            }
        }
    }

    private static void setnx(Call call) {
        if (call.lookupForWrite(1) != null) {
            call.out().integer(0);
            return;
        }
        store(call, 1, 2, -1);
        call.out().integer(1);
    }

    private static void getset(Call call) {
        replyOrNil(call);
        if (call.failed()) {
            return;
        }
        store(call, 1, 2, -1);
        call.propagation().begin(3, SET, 1);
        call.propagation().copyArg(2);
    }

    private static void mset(Call call) {
        if (hasPairs(call)) {
            storePairs(call);
            call.out().ok();
        }
    }

    private static void msetnx(Call call) {
        if (!hasPairs(call)) {
            return;
        }
        for (int i = 1; i < call.argc(); i += 2) {
            if (call.lookupForWrite(i) != null) {
                call.out().integer(0);
                return;
            }
        }
        storePairs(call);
        call.out().integer(1);
    }

    private static void msetex(Call call) {
        long keys = call.integerArg(1, 1, Integer.MAX_VALUE, "ERR invalid numkeys value");
        if (!call.failed() && 2 * keys > call.argc() - 2) {
            call.fail("ERR wrong number of key-value pairs");
        }
        int end = 2 + 2 * (int) keys;
        long options = call.failed() ? 0 : SetOptions.ofMsetex(call, end);
        long expireAt = SetOptions.hasTime(options) ? SetOptions.expireAt(call, options) : -1;
        if (call.failed()) {
            return;
        }
        if (SetOptions.has(options, SetOptions.NX | SetOptions.XX)) {
            for (int i = 2; i < end; i += 2) {
                if (SetOptions.has(options, call.lookupForWrite(i) == null ? SetOptions.XX : SetOptions.NX)) {
                    call.out().integer(0);
                    return;
                }
            }
        }
        storePairs(call, end, expireAt, SetOptions.has(options, SetOptions.KEEPTTL));
        call.out().integer(1);
    }

    /** Stores MSETEX's pairs. They are propagated as one MSET, or as one SET each if a TTL is set or kept. */
    private static void storePairs(Call call, int end, long expireAt, boolean keepsTtl) {
        boolean plain = expireAt == -1 && !keepsTtl;
        for (int i = 2; i < end; i += 2) {
            Object present = keepsTtl ? call.lookupForWrite(i) : null;
            store(call, i, i + 1, present == null ? expireAt : Entries.expireAt(present));
            if (expireAt != -1) {
                call.notifyOnly(i, NotifyClass.GENERIC, "expire");
            }
            if (!plain) {
                propagateSet(call, i, i + 1, expireAt, keepsTtl);
            }
        }
        if (plain) {
            call.propagation().begin(end - 1);
            call.propagation().arg(MSET);
            for (int i = 2; i < end; i++) {
                call.propagation().copyArg(i);
            }
        }
    }

    private static boolean hasPairs(Call call) {
        if (call.argc() % 2 == 0) {
            call.fail(Errors.arity(call.command().fullName()));
            return false;
        }
        return true;
    }

    private static void storePairs(Call call) {
        for (int i = 1; i < call.argc(); i += 2) {
            call.prefetchKeys(i, 2);
            store(call, i, i + 1, -1);
        }
    }

    // ------------------------------------------------------------------ reading and changing the key

    private static void getex(Call call) {
        long options = SetOptions.ofGetex(call, 2);
        if (call.failed()) {
            return;
        }
        Object entry = call.readString(1);
        if (call.failed()) {
            return;
        }
        if (entry == null) {
            call.out().nil();
            return;
        }
        long expireAt = -1;
        if (SetOptions.hasTime(options)) {
            expireAt = SetOptions.expireAt(call, options);
            if (call.failed()) {
                return;
            }
        }
        call.replyString(entry);
        if (SetOptions.has(options, SetOptions.EXAT | SetOptions.PXAT) && call.isDue(expireAt)) {
            remove(call, call.settings().lazyfreeLazyExpire);
        } else if (SetOptions.hasTime(options)) {
            call.setExpireAt(1, expireAt);
            call.modified(1, NotifyClass.GENERIC, "expire");
            call.propagation().begin(3, PEXPIREAT, 1);
            call.propagation().integer(expireAt);
        } else if (SetOptions.has(options, SetOptions.PERSIST) && Entries.expireAt(entry) >= 0) {
            call.setExpireAt(1, -1);
            call.modified(1, NotifyClass.GENERIC, "persist");
            call.propagation().begin(2, PERSIST, 1);
        }
    }

    private static void getdel(Call call) {
        if (replyOrNil(call) != null) {
            remove(call, call.settings().lazyfreeLazyUserDel);
        }
    }

    /** Deletes the key at argument 1 and propagates that as DEL or UNLINK. */
    static void remove(Call call, boolean lazily) {
        call.remove(1);
        call.modified(1, NotifyClass.GENERIC, "del");
        call.propagation().deletion(lazily);
    }

    // ------------------------------------------------------------------ changing a string in place

    /** Free memory is checked before a string grows by at least this much. */
    private static final int MEMORY_CHECK_BYTES = 1 << 20;

    /** Returns true if the length is within the limit. Commands from the master are exempt from proto-max-bulk-len. */
    static boolean holds(Call call, long length) {
        return length <= (call.fromMaster() ? LENGTH_MAX : Math.min(LENGTH_MAX, call.settings().protoMaxBulkLen));
    }

    /** Checks the limits for writing {@code count} bytes at an offset of a string that has {@code length} bytes. */
    private static boolean fits(Call call, int length, long at, int count) {
        if (at > LENGTH_MAX || !holds(call, at + count)) {
            call.fail(Errors.STRING_TOO_LONG);
            return false;
        }
        return hasMemory(call, at + count - length);
    }

    /** Returns true if there is memory for a string to grow by this many bytes. Otherwise replies with an OOM error. */
    static boolean hasMemory(Call call, long growth) {
        boolean has = growth < MEMORY_CHECK_BYTES || call.fromMaster() || call.hasRoomForValue(growth);
        if (!has) {
            call.fail(Errors.OOM);
        }
        return has;
    }

    private static void append(Call call) {
        Args args = call.args();
        Object present = call.writeString(1);
        if (call.failed()) {
            return;
        }
        int more = args.length(2);
        if (present == null) {
            setString(call, 1, 2, -1);
            call.modified(1, NotifyClass.STRING, "append");
            call.out().integer(more);
            return;
        }
        int length = Entries.stringLength(present);
        if (fits(call, length, length, more)) {
            writeAt(call, length, 2);
            call.modified(1, NotifyClass.STRING, "append");
            call.out().integer(length + more);
        }
    }

    private static void writeAt(Call call, int at, int valueArg) {
        Args args = call.args();
        int count = args.length(valueArg);
        Object entry = call.stringForChange(1, at + count);
        if (args.longArgument(valueArg) == null) {
            Entries.writeString(entry, at, args.array(valueArg), args.offset(valueArg), count);
        } else {
            args.forEachPiece(
                    valueArg, (position, piece, length) -> Entries.writeString(entry, at + position, piece, 0, length));
        }
    }

    private static void setrange(Call call) {
        long at = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (at < 0) {
            call.fail("ERR offset is out of range");
            return;
        }
        Object present = call.writeString(1);
        if (call.failed()) {
            return;
        }
        int length = present == null ? 0 : Entries.stringLength(present);
        int count = call.args().length(3);
        if (count == 0) {
            call.out().integer(length);
            return;
        }
        if (fits(call, length, at, count)) {
            writeAt(call, (int) at, 3);
            call.modified(1, NotifyClass.STRING, "setrange");
            call.out().integer(Math.max(length, at + count));
        }
    }

    // ------------------------------------------------------------------ counters

    private static void incrby(Call call) {
        long increment = call.integerArg(2);
        if (!call.failed()) {
            add(call, increment);
        }
    }

    private static void decrby(Call call) {
        long decrement = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (decrement == Long.MIN_VALUE) {
            call.fail("ERR decrement would overflow");
            return;
        }
        add(call, -decrement);
    }

    private static void add(Call call, long increment) {
        Object entry = call.writeString(1);
        if (call.failed()) {
            return;
        }
        if (entry != null && !isInteger(entry)) {
            call.fail(Errors.NOT_AN_INTEGER);
            return;
        }
        long before = entry == null ? 0 : integer(entry);
        long sum = before + increment;
        if (((before ^ sum) & (increment ^ sum)) < 0) {
            call.fail(Errors.OVERFLOW);
            return;
        }
        if (entry == null || !call.db().replaceInteger(entry, sum)) {
            Args args = call.args();
            long expireAt = entry == null ? -1 : Entries.expireAt(entry);
            call.db().setInteger(args.array(1), args.offset(1), args.length(1), sum, expireAt);
        }
        call.modified(1, NotifyClass.STRING, "incrby");
        call.out().integer(sum);
    }

    /** Returns true if the string parses as an integer. After APPEND it may do so without being integer-encoded. */
    private static boolean isInteger(Object entry) {
        if (Entries.isInteger(entry)) {
            return true;
        }
        StringPieces text = StringPieces.first(entry);
        return Decimals.isInteger(text.array(), 0, text.length());
    }

    private static long integer(Object entry) {
        if (Entries.isInteger(entry)) {
            return Entries.integer(entry);
        }
        StringPieces text = StringPieces.first(entry);
        return Decimals.parse(text.array(), 0, text.length());
    }

    private static void incrbyfloat(Call call) {
        Object entry = call.writeString(1);
        if (call.failed()) {
            return;
        }
        if (entry != null && Entries.stringLength(entry) > StringPieces.PIECE_BYTES) {
            call.fail(Errors.NOT_A_FLOAT);
            return;
        }
        byte[] present = entry == null ? new byte[] {'0'} : Entries.stringBytes(entry);
        byte[] increment = call.bytes(2);
        BigDecimal a = LongDoubles.parse(present, 0, present.length);
        BigDecimal b = LongDoubles.parse(increment, 0, increment.length);
        if (a == null && !LongDoubles.isInfinity(present, 0, present.length)
                || b == null && !LongDoubles.isInfinity(increment, 0, increment.length)) {
            call.fail(Errors.NOT_A_FLOAT);
            return;
        }
        BigDecimal sum = a == null || b == null ? null : LongDoubles.add(a, b);
        if (sum == null) {
            call.fail("ERR increment would produce NaN or Infinity");
            return;
        }
        byte[] text = LongDoubles.text(sum);
        Args args = call.args();
        long expireAt = entry == null ? -1 : Entries.expireAt(entry);
        call.db().setString(args.array(1), args.offset(1), args.length(1), text, 0, text.length, expireAt);
        call.modified(1, NotifyClass.STRING, "incrbyfloat");
        call.out().bulk(text);
        propagateSet(call, 1, text, -1, true);
    }
}
