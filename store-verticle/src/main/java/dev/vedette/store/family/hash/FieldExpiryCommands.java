package dev.vedette.store.family.hash;

import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.keyspace.NotifyClass;
import dev.vedette.store.keyspace.value.HashValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Hash field expiry: HEXPIRE, HTTL, HPERSIST and related commands from Redis 7.4, and HGETEX, HSETEX and HGETDEL from
 * Redis 8.0.
 *
 * <p>Changes are propagated as absolute times and deletions, without conditions. A write that involves no TTL is
 * propagated as HSET, so that a Redis 7.0 replica can apply it.
 */
public final class FieldExpiryCommands {

    private static final String PER_FIELD = "O(N) for N fields.";
    private static final byte[] HDEL = ascii("HDEL");
    private static final byte[] HSET = ascii("HSET");
    private static final byte[] HSETEX = ascii("HSETEX");
    private static final byte[] HPEXPIREAT = ascii("HPEXPIREAT");
    private static final byte[] HPERSIST = ascii("HPERSIST");
    private static final byte[] FIELDS = ascii("FIELDS");
    private static final byte[] PXAT = ascii("PXAT");
    private static final byte[] KEEPTTL = ascii("KEEPTTL");

    private static final String MISPLACED = "ERR Mandatory argument FIELDS is missing or not at the right position";
    private static final String NOT_POSITIVE = "ERR Number of fields must be a positive integer";
    private static final String MISCOUNTED = "ERR The `numfields` parameter must match the number of arguments";

    /** The latest expiry time that Redis accepts: 46 bits of Unix time in milliseconds. */
    private static final long EXPIRE_AT_MAX_MILLIS = (1L << 46) - 1;

    /** Per-field replies of HTTL and HPERSIST for a missing field and for a field without a TTL. */
    private static final int NO_FIELD = -2;

    private static final int NO_TIME = -1;

    /** Per-field replies of HEXPIRE. */
    private static final int REFUSED = 0;

    private static final int DONE = 1;
    private static final int DELETED = 2;

    public static final List<Command> FAMILY = List.of(
            setter("hexpire", "Sets the TTL of hash fields in seconds.").runs(call -> expire(call, true, true)),
            setter("hpexpire", "Sets the TTL of hash fields in milliseconds.").runs(call -> expire(call, false, true)),
            setter("hexpireat", "Makes hash fields expire at a Unix time in seconds.")
                    .runs(call -> expire(call, true, false)),
            setter("hpexpireat", "Makes hash fields expire at a Unix time in milliseconds.")
                    .runs(call -> expire(call, false, false)),
            getter("httl", "Returns the remaining TTL of hash fields in seconds.")
                    .tips("nondeterministic_output")
                    .runs(call -> replyExpiry(call, true, true)),
            getter("hpttl", "Returns the remaining TTL of hash fields in milliseconds.")
                    .tips("nondeterministic_output")
                    .runs(call -> replyExpiry(call, false, true)),
            getter("hexpiretime", "Returns the expiry of hash fields as Unix time in seconds.")
                    .runs(call -> replyExpiry(call, true, false)),
            getter("hpexpiretime", "Returns the expiry of hash fields as Unix time in milliseconds.")
                    .runs(call -> replyExpiry(call, false, false)),
            hash("hpersist", "Removes the TTL of hash fields.", "7.4.0", -5, WRITE, FAST)
                    .keys(at(1, UPDATE))
                    .runs(FieldExpiryCommands::hpersist),
            hash("hgetex", "Reads hash fields and optionally sets or removes their TTL.", "8.0.0", -5, WRITE, FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(FieldExpiryCommands::hgetex),
            hash("hsetex", "Sets hash fields together with their TTL.", "8.0.0", -6, WRITE, DENYOOM, FAST)
                    .keys(at(1, UPDATE))
                    .runs(FieldExpiryCommands::hsetex),
            hash("hgetdel", "Reads hash fields and deletes them.", "8.0.0", -5, WRITE, FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(FieldExpiryCommands::hgetdel));

    private FieldExpiryCommands() {}

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }

    private static Command hash(String name, String summary, String since, int arity, CommandFlag... flags) {
        return command(name, summary)
                .group("hash")
                .since(since)
                .complexity(PER_FIELD)
                .arity(arity)
                .flags(flags)
                .acl(AclCategory.HASH);
    }

    private static Command setter(String name, String summary) {
        return hash(name, summary, "7.4.0", -6, WRITE, DENYOOM, FAST).keys(at(1, UPDATE));
    }

    private static Command getter(String name, String summary) {
        return hash(name, summary, "7.4.0", -5, READONLY, FAST).keys(at(1, READ));
    }

    // ------------------------------------------------------------------ arguments

    /**
     * Parses {@code FIELDS numfields} at argument {@code at} and returns the index of the first field. Replies with an
     * error if the clause is missing or the count differs from the number of remaining arguments.
     */
    private static int fieldsFrom(Call call, int at, String notPositive) {
        if (at + 1 >= call.argc() || !call.args().is(at, "fields")) {
            call.fail(MISPLACED);
            return 0;
        }
        long count = call.integerArg(at + 1, 1, Long.MAX_VALUE, notPositive);
        if (!call.failed() && count != call.argc() - at - 2) {
            call.fail(MISCOUNTED);
        }
        return at + 2;
    }

    /** Parses an expiry argument and returns it as Unix time in milliseconds. */
    private static long timeArg(Call call, int arg, boolean seconds, boolean relative) {
        long time = call.integerArg(arg);
        if (call.failed()) {
            return 0;
        }
        if (time < 0) {
            call.fail("ERR invalid expire time, must be >= 0");
            return 0;
        }
        long from = relative ? call.nowMillis() : 0;
        long unit = seconds ? 1000 : 1;
        if (time > (EXPIRE_AT_MAX_MILLIS - from) / unit) {
            call.fail("ERR invalid expire time in '" + call.command().fullName() + "' command");
            return 0;
        }
        return from + time * unit;
    }

    /** Returns true if the argument is EX, PX, EXAT or PXAT. */
    private static boolean isTimeOption(Args args, int arg) {
        return args.is(arg, "ex") || args.is(arg, "px") || args.is(arg, "exat") || args.is(arg, "pxat");
    }

    /** Parses the time that follows an EX, PX, EXAT or PXAT option. */
    private static long timeAfter(Call call, int option) {
        Args args = call.args();
        boolean seconds = args.is(option, "ex") || args.is(option, "exat");
        boolean relative = args.is(option, "ex") || args.is(option, "px");
        return timeArg(call, option + 1, seconds, relative);
    }

    private static boolean contains(Args args, HashValue hash, int field) {
        return hash.contains(args.array(field), args.offset(field), args.length(field));
    }

    private static long expireAt(Args args, HashValue hash, int field) {
        return hash.expireAt(args.array(field), args.offset(field), args.length(field));
    }

    private static void setExpireAt(Args args, HashValue hash, int field, long at) {
        hash.setExpireAt(args.array(field), args.offset(field), args.length(field), at);
    }

    // ------------------------------------------------------------------ setting and reading TTLs

    private static void expire(Call call, boolean seconds, boolean relative) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        long at = timeArg(call, 2, seconds, relative);
        if (call.failed()) {
            return;
        }
        String word = new String(call.bytes(3), StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        boolean conditional = List.of("nx", "xx", "gt", "lt").contains(word);
        int from = fieldsFrom(call, conditional ? 4 : 3, "ERR Parameter `numFields` should be greater than 0");
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        int end = args.count();
        call.out().array(end - from);
        boolean due = call.isDue(at);
        int[] changed = new int[end - from];
        int changes = 0;
        for (int i = from; i < end; i++) {
            if (hash == null || !contains(args, hash, i)) {
                call.out().integer(NO_FIELD);
            } else if (conditional && !conditionHolds(word, expireAt(args, hash, i), at)) {
                call.out().integer(REFUSED);
            } else {
                if (due) {
                    hash.remove(args.array(i), args.offset(i), args.length(i));
                } else {
                    setExpireAt(args, hash, i, at);
                }
                call.out().integer(due ? DELETED : DONE);
                changed[changes++] = i;
            }
        }
        if (hash != null) {
            reportExpiryChange(call, hash, Arrays.copyOf(changed, changes), due, at);
        }
    }

    private static boolean conditionHolds(String condition, long present, long at) {
        return switch (condition) {
            case "nx" -> present == -1;
            case "xx" -> present != -1;
            case "gt" -> present != -1 && at > present;
            default -> present == -1 || at < present;
        };
    }

    /** Notifies and propagates that the fields at the given argument indexes were deleted or got a new expiry time. */
    private static void reportExpiryChange(Call call, HashValue hash, int[] fields, boolean deleted, long at) {
        if (fields.length == 0) {
            return;
        }
        call.addChanges(fields.length - 1L);
        if (deleted) {
            reportDeleted(call, hash, fields);
            return;
        }
        Args args = call.args();
        call.db().scheduleFieldExpiry(args.array(1), args.offset(1), args.length(1));
        call.modified(1, NotifyClass.HASH, "hexpire");
        call.propagation().begin(5 + fields.length);
        call.propagation().arg(HPEXPIREAT);
        call.propagation().copyArg(1);
        call.propagation().integer(at);
        fields(call, fields);
    }

    private static void reportDeleted(Call call, HashValue hash, int[] fields) {
        call.modified(1, NotifyClass.HASH, "hdel");
        call.propagation().begin(2 + fields.length);
        call.propagation().arg(HDEL);
        call.propagation().copyArg(1);
        for (int field : fields) {
            call.propagation().copyArg(field);
        }
        call.removeIfEmpty(1, hash);
    }

    /** Appends {@code FIELDS numfields field ...} to the propagated command. */
    private static void fields(Call call, int[] fields) {
        call.propagation().arg(FIELDS);
        call.propagation().integer(fields.length);
        for (int field : fields) {
            call.propagation().copyArg(field);
        }
    }

    private static void replyExpiry(Call call, boolean seconds, boolean relative) {
        HashValue hash = call.read(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call, 2, NOT_POSITIVE);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        call.out().array(args.count() - from);
        for (int i = from; i < args.count(); i++) {
            long at = hash == null ? -1 : expireAt(args, hash, i);
            if (hash == null || !contains(args, hash, i)) {
                call.out().integer(NO_FIELD);
            } else if (at == -1) {
                call.out().integer(NO_TIME);
            } else {
                long millis = relative ? at - call.nowMillis() : at;
                call.out().integer(seconds ? (millis + 999) / 1000 : millis);
            }
        }
    }

    private static void hpersist(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call, 2, NOT_POSITIVE);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        call.out().array(args.count() - from);
        boolean changed = false;
        for (int i = from; i < args.count(); i++) {
            if (hash == null || !contains(args, hash, i)) {
                call.out().integer(NO_FIELD);
            } else if (expireAt(args, hash, i) == -1) {
                call.out().integer(NO_TIME);
            } else {
                setExpireAt(args, hash, i, -1);
                call.out().integer(DONE);
                changed = true;
            }
        }
        if (changed) {
            call.modified(1, NotifyClass.HASH, "hpersist");
        }
    }

    // ------------------------------------------------------------------ HGETEX, HGETDEL and HSETEX

    /**
     * Replies with the values of the fields starting at argument {@code from}. Returns the argument indexes of the
     * fields that exist.
     */
    private static int[] values(Call call, @Nullable HashValue hash, int from) {
        Args args = call.args();
        int end = args.count();
        call.out().array(end - from);
        int[] present = new int[end - from];
        int count = 0;
        HashValue.Found found = new HashValue.Found();
        for (int i = from; i < end; i++) {
            if (hash != null && hash.get(args.array(i), args.offset(i), args.length(i), found)) {
                call.out().bulk(found.array(), found.offset(), found.length());
                present[count++] = i;
            } else {
                call.out().nil();
            }
        }
        return Arrays.copyOf(present, count);
    }

    private static void hgetex(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        boolean timed = isTimeOption(args, 2);
        boolean persist = args.is(2, "persist");
        long at = timed ? timeAfter(call, 2) : -1;
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call, timed ? 4 : persist ? 3 : 2, NOT_POSITIVE);
        if (call.failed()) {
            return;
        }
        int[] present = values(call, hash, from);
        if (hash == null || !timed && !persist) {
            return;
        }
        if (timed) {
            boolean due = call.isDue(at);
            for (int field : present) {
                if (due) {
                    hash.remove(args.array(field), args.offset(field), args.length(field));
                } else {
                    setExpireAt(args, hash, field, at);
                }
            }
            reportExpiryChange(call, hash, present, due, at);
            return;
        }
        int[] kept = Arrays.stream(present)
                .filter(field -> expireAt(args, hash, field) != -1)
                .toArray();
        if (kept.length > 0) {
            for (int field : kept) {
                setExpireAt(args, hash, field, -1);
            }
            call.modified(1, NotifyClass.HASH, "hpersist");
            call.propagation().begin(4 + kept.length);
            call.propagation().arg(HPERSIST);
            call.propagation().copyArg(1);
            fields(call, kept);
        }
    }

    private static void hgetdel(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call, 2, NOT_POSITIVE);
        if (call.failed()) {
            return;
        }
        int[] present = values(call, hash, from);
        if (hash == null || present.length == 0) {
            return;
        }
        Args args = call.args();
        for (int field : present) {
            hash.remove(args.array(field), args.offset(field), args.length(field));
        }
        call.addChanges(present.length - 1L);
        reportDeleted(call, hash, present);
    }

    /** The options of HSETEX. */
    private static final class SetOptions {
        private boolean onlyNew;
        private boolean onlyPresent;
        private boolean keepTimes;
        private boolean timed;
        private long at = -1;
        private int from;

        /** Parses the options. Replies with an error if they are invalid. */
        static SetOptions parse(Call call) {
            SetOptions options = new SetOptions();
            int i = 2;
            while (!call.failed() && options.from == 0) {
                i = options.next(call, i);
            }
            return options;
        }

        private int next(Call call, int i) {
            Args args = call.args();
            if (i >= args.count()) {
                call.fail(Errors.arity(call.command().fullName()));
            } else if (args.is(i, "fields")) {
                fields(call, i);
            } else if (args.is(i, "fnx") || args.is(i, "fxx")) {
                if (onlyNew || onlyPresent) {
                    call.fail("ERR Only one of FXX or FNX arguments can be specified");
                }
                onlyNew = args.is(i, "fnx");
                onlyPresent = !onlyNew;
            } else if (args.is(i, "keepttl") || isTimeOption(args, i)) {
                if (keepTimes || timed) {
                    call.fail("ERR Only one of EX, PX, EXAT, PXAT or KEEPTTL arguments can be specified");
                    return i;
                }
                keepTimes = args.is(i, "keepttl");
                timed = !keepTimes;
                return timed ? time(call, i) : i + 1;
            } else {
                call.fail("ERR unknown argument: " + new String(call.bytes(i), StandardCharsets.ISO_8859_1));
            }
            return i + 1;
        }

        private int time(Call call, int i) {
            if (i + 1 >= call.argc()) {
                call.fail("ERR missing expire time");
            } else {
                at = timeAfter(call, i);
            }
            return i + 2;
        }

        private void fields(Call call, int i) {
            int words = call.argc() - i - 2;
            if (words < 2) {
                call.fail(Errors.arity(call.command().fullName()));
                return;
            }
            long count = call.integerArg(i + 1, 1, Integer.MAX_VALUE, "ERR invalid number of fields");
            if (!call.failed() && (words % 2 != 0 || count != words / 2)) {
                call.fail(Errors.arity(call.command().fullName()));
            }
            from = i + 2;
        }
    }

    private static void hsetex(Call call) {
        SetOptions options = SetOptions.parse(call);
        if (call.failed()) {
            return;
        }
        HashValue existing = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        int end = args.count();
        int pairs = (end - options.from) / 2;
        int present = 0;
        for (int i = options.from; i < end; i += 2) {
            present += existing != null && contains(args, existing, i) ? 1 : 0;
        }
        if (options.onlyNew && present > 0 || options.onlyPresent && present < pairs) {
            call.out().integer(0);
            return;
        }
        HashValue hash = HashCommands.setPairs(call, existing, options.from, options.keepTimes);
        call.out().integer(1);
        call.addChanges(pairs - 1L);
        int[] fields = new int[pairs];
        Arrays.setAll(fields, pair -> options.from + 2 * pair);
        boolean due = options.timed && call.isDue(options.at);
        call.modified(1, NotifyClass.HASH, "hset");
        if (due) {
            for (int field : fields) {
                hash.remove(args.array(field), args.offset(field), args.length(field));
            }
            reportDeleted(call, hash, fields);
            return;
        }
        if (options.timed) {
            for (int field : fields) {
                setExpireAt(args, hash, field, options.at);
            }
            call.db().scheduleFieldExpiry(args.array(1), args.offset(1), args.length(1));
            call.notifyOnly(1, NotifyClass.HASH, "hexpire");
        }
        propagateSet(call, options, end);
    }

    private static void propagateSet(Call call, SetOptions options, int end) {
        boolean plain = !options.timed && !options.keepTimes;
        int words = end - options.from;
        call.propagation().begin(plain ? 2 + words : options.timed ? 6 + words : 5 + words);
        call.propagation().arg(plain ? HSET : HSETEX);
        call.propagation().copyArg(1);
        if (options.timed) {
            call.propagation().arg(PXAT);
            call.propagation().integer(options.at);
        } else if (options.keepTimes) {
            call.propagation().arg(KEEPTTL);
        }
        if (!plain) {
            call.propagation().arg(FIELDS);
            call.propagation().integer(words / 2);
        }
        for (int i = options.from; i < end; i++) {
            call.propagation().copyArg(i);
        }
    }

    /** Propagates a new value for the field at argument 2 as HSETEX KEEPTTL, so that replicas keep the field's TTL. */
    static void propagateKeepingTime(Call call, byte[] value) {
        call.propagation().begin(7);
        call.propagation().arg(HSETEX);
        call.propagation().copyArg(1);
        call.propagation().arg(KEEPTTL);
        call.propagation().arg(FIELDS);
        call.propagation().integer(1);
        call.propagation().copyArg(2);
        call.propagation().arg(value);
    }
}
