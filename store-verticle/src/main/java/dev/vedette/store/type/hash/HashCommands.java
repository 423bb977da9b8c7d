package dev.vedette.store.type.hash;

import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.ScanOptions;
import dev.vedette.store.platform.number.LongDoubles;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.type.table.Slice;
import dev.vedette.syntax.Decimals;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Hash commands. HRANDFIELD is implemented in {@link RandomFields}. */
final class HashCommands {

    private static final byte[] HSET = "HSET".getBytes(StandardCharsets.US_ASCII);

    public static final List<Command> FAMILY = List.of(
            hash("hset", "Sets hash fields, creating the hash if needed.")
                    .since("2.0.0")
                    .complexity("O(N) for N fields set.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(HashCommands::hset),
            hash("hsetnx", "Sets a hash field unless it exists.")
                    .since("2.0.0")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(HashCommands::hsetnx),
            hash("hmset", "Sets hash fields like HSET, but returns OK.")
                    .since("2.0.0")
                    .complexity("O(N) for N fields set.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(HashCommands::hmset),
            hash("hget", "Reads the value of a hash field.")
                    .since("2.0.0")
                    .arity(3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(HashCommands::hget),
            hash("hmget", "Reads the values of several hash fields.")
                    .since("2.0.0")
                    .complexity("O(N) for N fields requested.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(HashCommands::hmget),
            hash("hgetall", "Reads all fields and values of a hash.")
                    .since("2.0.0")
                    .complexity("O(N) for a hash of N fields.")
                    .arity(2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(HashCommands::hgetall),
            hash("hkeys", "Reads all field names of a hash.")
                    .since("2.0.0")
                    .complexity("O(N) for a hash of N fields.")
                    .arity(2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(HashCommands::hkeys),
            hash("hvals", "Reads all values of a hash.")
                    .since("2.0.0")
                    .complexity("O(N) for a hash of N fields.")
                    .arity(2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(HashCommands::hvals),
            hash("hdel", "Deletes hash fields, and deletes the key if none remain.")
                    .since("2.0.0")
                    .complexity("O(N) for N fields given.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .runs(HashCommands::hdel),
            hash("hexists", "Checks whether a hash field exists.")
                    .since("2.0.0")
                    .arity(3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(HashCommands::hexists),
            hash("hlen", "Counts a hash's fields.")
                    .since("2.0.0")
                    .arity(2)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(HashCommands::hlen),
            hash("hstrlen", "Returns the length of a hash field's value in bytes.")
                    .since("3.2.0")
                    .arity(3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(HashCommands::hstrlen),
            hash("hincrby", "Adds to the integer in a hash field; a missing field starts at 0.")
                    .since("2.0.0")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(HashCommands::hincrby),
            hash("hincrbyfloat", "Adds to the floating-point number in a hash field; a missing field starts at 0.")
                    .since("2.6.0")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(HashCommands::hincrbyfloat),
            hash("hrandfield", "Returns random fields of a hash without removing them.")
                    .since("6.2.0")
                    .complexity("O(N) for N fields returned.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(RandomFields::hrandfield),
            hash("hscan", "Iterates over a hash's fields and values with a cursor.")
                    .since("2.8.0")
                    .complexity("O(1) per call, O(N) for a full iteration over N fields.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(HashCommands::hscan));

    private HashCommands() {}

    private static Command hash(String name, String summary) {
        return command(name, summary).group("hash").acl(AclCategory.HASH);
    }

    // ------------------------------------------------------------------ setting

    private static void hset(Call call) {
        long added = setPairs(call);
        if (!call.failed()) {
            call.out().integer(added);
            changed(call, (call.argc() - 2) / 2, "hset");
        }
    }

    private static void hmset(Call call) {
        setPairs(call);
        if (!call.failed()) {
            call.out().ok();
            changed(call, (call.argc() - 2) / 2, "hset");
        }
    }

    /** Sets the field-value pairs starting at argument 2 and returns the number of new fields. */
    private static long setPairs(Call call) {
        Args args = call.args();
        int end = args.count();
        if (end % 2 == 1) {
            call.fail(Errors.arity(call.command().fullName()));
            return 0;
        }
        HashValue existing = call.write(1, HashValue.class);
        if (call.failed()) {
            return 0;
        }
        long before = existing == null ? 0 : existing.size();
        return setPairs(call, existing, 2, call.argc(), false).size() - before;
    }

    /**
     * Sets the field-value pairs in the arguments {@code [from, end)}, creating the hash if needed. Returns the hash.
     *
     * @param keepTimes whether existing fields keep their TTL
     */
    static HashValue setPairs(Call call, @Nullable HashValue existing, int from, int end, boolean keepTimes) {
        Args args = call.args();
        HashValue hash = existing == null ? new HashValue() : existing;
        hash.expect(args, call.keyspace());
        admit(call, hash, from, end);
        if (existing == null) {
            long bytes = 0;
            for (int i = from; i < end; i++) {
                bytes += args.length(i);
            }
            hash.presize((end - from) / 2, bytes);
        }
        for (int i = from; i < end; i += 2) {
            set(call, hash, i, args.array(i + 1), args.offset(i + 1), args.length(i + 1), keepTimes);
        }
        putIfNew(call, existing, hash);
        return hash;
    }

    private static void hsetnx(Call call) {
        HashValue existing = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        if (existing != null && existing.contains(args.array(2), args.offset(2), args.length(2))) {
            call.out().integer(0);
            return;
        }
        setPairs(call, existing, 2, 4, false);
        call.out().integer(1);
        changed(call, 1, "hset");
    }

    /** Converts a packed hash to a hash table if any of the arguments exceeds hash-max-listpack-value. */
    private static void admit(Call call, HashValue hash, int from, int end) {
        int max = call.settings().hashMaxListpackValue;
        for (int i = from; i < end; i++) {
            hash.admit(call.args().length(i), max);
        }
    }

    /** Sets the field named by argument {@code fieldArg}. */
    private static void set(
            Call call, HashValue hash, int fieldArg, byte[] value, int offset, int length, boolean keepTime) {
        byte[] fields = call.args().array(fieldArg);
        int at = call.args().offset(fieldArg);
        int fieldLength = call.args().length(fieldArg);
        int entriesMax = call.settings().hashMaxListpackEntries;
        if (keepTime) {
            hash.setKeepingTtl(fields, at, fieldLength, value, offset, length, entriesMax);
        } else {
            hash.set(fields, at, fieldLength, value, offset, length, entriesMax);
        }
    }

    private static void putIfNew(Call call, @Nullable HashValue existing, HashValue hash) {
        if (existing == null) {
            call.put(1, hash);
        }
    }

    /** Reports that the fields of the command's field-value pairs were set. */
    private static void changed(Call call, long fields, String event) {
        call.addChanges(fields - 1);
        call.modified(1, NotifyClass.HASH, event);
        if (call.notifiesFields()) {
            call.notifyFields(
                    event,
                    IntStream.iterate(2, i -> i < call.argc(), i -> i + 2).toArray());
        }
    }

    // ------------------------------------------------------------------ numbers

    private static void hincrby(Call call) {
        long increment = call.integerArg(3);
        if (call.failed()) {
            return;
        }
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        long value = 0;
        Slice found = find(call, hash, 2);
        if (found != null) {
            if (found.length() > Decimals.LENGTH_MAX
                    || !Decimals.isInteger(found.array(), found.offset(), found.length())) {
                call.fail("ERR hash value is not an integer");
                return;
            }
            value = Decimals.parse(found.array(), found.offset(), found.length());
        }
        long sum = value + increment;
        if (((value ^ sum) & (increment ^ sum)) < 0) {
            call.fail(Errors.OVERFLOW);
            return;
        }
        setNumber(call, hash, Decimals.bytes(sum));
        call.out().integer(sum);
        changed(call, 1, "hincrby");
    }

    private static void hincrbyfloat(Call call) {
        Args args = call.args();
        BigDecimal increment = LongDoubles.parse(args.array(3), args.offset(3), args.length(3));
        if (increment == null) {
            boolean infinite = LongDoubles.isInfinity(args.array(3), args.offset(3), args.length(3));
            call.fail(infinite ? "ERR value is NaN or Infinity" : Errors.NOT_A_FLOAT);
            return;
        }
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        BigDecimal sum = increment;
        Slice found = find(call, hash, 2);
        if (found != null) {
            BigDecimal value = LongDoubles.parse(found.array(), found.offset(), found.length());
            if (value == null && !LongDoubles.isInfinity(found.array(), found.offset(), found.length())) {
                call.fail("ERR hash value is not a float");
                return;
            }
            sum = value == null ? null : LongDoubles.add(value, increment);
        }
        if (sum == null) {
            call.fail("ERR increment would produce NaN or Infinity");
            return;
        }
        byte[] text = LongDoubles.text(sum);
        setNumber(call, hash, text);
        call.out().bulk(text);
        changed(call, 1, "hincrbyfloat");
        // Propagate the result rather than the increment, so that replicas cannot round differently.
        if (hash != null && hash.expireAt(args.array(2), args.offset(2), args.length(2)) != -1) {
            FieldExpiryCommands.propagateKeepingTime(call, text);
            return;
        }
        call.propagation().begin(4, HSET, 1);
        call.propagation().copyArg(2);
        call.propagation().arg(text);
    }

    private static void setNumber(Call call, @Nullable HashValue existing, byte[] text) {
        HashValue hash = existing == null ? new HashValue() : existing;
        int max = call.settings().hashMaxListpackValue;
        hash.admit(call.args().length(2), max);
        hash.admit(text.length, max);
        set(call, hash, 2, text, 0, text.length, true);
        putIfNew(call, existing, hash);
    }

    // ------------------------------------------------------------------ reading

    /** Returns the location of the field's value, or null if the field is missing. */
    private static @Nullable Slice find(Call call, @Nullable HashValue hash, int fieldArg) {
        Slice found = new Slice();
        return find(call, hash, fieldArg, found) ? found : null;
    }

    private static boolean find(Call call, @Nullable HashValue hash, int fieldArg, Slice found) {
        Args args = call.args();
        return hash != null && hash.get(args.array(fieldArg), args.offset(fieldArg), args.length(fieldArg), found);
    }

    private static void hget(Call call) {
        HashValue hash = FieldLookup.forField(call);
        if (!call.failed()) {
            reply(call, hash, 2, new Slice());
        }
    }

    private static void hmget(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int end = call.argc();
        call.out().array(end - 2);
        Slice found = new Slice();
        for (int i = 2; i < end; i++) {
            reply(call, hash, i, found);
        }
    }

    private static void reply(Call call, @Nullable HashValue hash, int fieldArg, Slice found) {
        if (hash != null && find(call, hash, fieldArg, found)) {
            found.writeTo(call.out());
        } else {
            call.out().nil();
        }
    }

    private static void hexists(Call call) {
        HashValue hash = FieldLookup.forField(call);
        if (!call.failed()) {
            Args args = call.args();
            boolean there = hash != null && hash.contains(args.array(2), args.offset(2), args.length(2));
            call.out().integer(there ? 1 : 0);
        }
    }

    private static void hlen(Call call) {
        HashValue hash = FieldLookup.forSize(call);
        if (!call.failed()) {
            call.out().integer(hash == null ? 0 : hash.size());
        }
    }

    private static void hstrlen(Call call) {
        HashValue hash = FieldLookup.forField(call);
        if (!call.failed()) {
            Slice found = find(call, hash, 2);
            call.out().integer(found == null ? 0 : found.length());
        }
    }

    private static void hgetall(Call call) {
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        out.map(hash == null ? 0 : (int) hash.size());
        if (hash != null) {
            hash.forEach((field, value, _) -> {
                field.writeTo(out);
                value.writeTo(out);
            });
        }
    }

    private static void hkeys(Call call) {
        replyEach(call, false);
    }

    private static void hvals(Call call) {
        replyEach(call, true);
    }

    /** Replies with an array of all values, or of all fields. */
    private static void replyEach(Call call, boolean values) {
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        call.out().array(hash == null ? 0 : (int) hash.size());
        if (hash != null) {
            Replies out = call.out();
            hash.forEach(values ? (_, value, _) -> value.writeTo(out) : (field, _, _) -> field.writeTo(out));
        }
    }

    private static void hscan(Call call) {
        ScanOptions.scanValue(call, HashValue.class, ScanOptions.Target.HASH, (hash, cursor, options) -> {
            Replies out = call.out();
            return hash.scan(cursor, options.count(), (field, value, _) -> {
                if (options.matches(field.array(), field.offset(), field.length())) {
                    field.writeTo(out);
                    options.addReply();
                    if (options.withValues()) {
                        value.writeTo(out);
                        options.addReply();
                    }
                }
            });
        });
    }

    // ------------------------------------------------------------------ deleting

    private static void hdel(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        long removed = 0;
        if (hash != null) {
            Args args = call.args();
            BitSet fields = call.notifiesFields() ? new BitSet() : null;
            for (int i = 2; i < args.count(); i++) {
                if (hash.remove(args.array(i), args.offset(i), args.length(i))) {
                    removed++;
                    if (fields != null) {
                        fields.set(i);
                    }
                }
            }
            if (removed > 0) {
                call.addChanges(removed - 1);
                call.modified(1, NotifyClass.HASH, "hdel");
                if (fields != null) {
                    call.notifyFields("hdel", fields.stream().toArray());
                }
                call.removeIfEmpty(1, hash);
            }
        }
        call.out().integer(removed);
    }
}
