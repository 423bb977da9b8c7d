package dev.vedette.store.type.hash;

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
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.type.table.Slice;
import dev.vedette.syntax.ByteText;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hash field expiry: HEXPIRE, HTTL, HPERSIST and related commands from Redis 7.4, and HGETEX, HSETEX and HGETDEL from
 * Redis 8.0.
 *
 * <p>Changes are propagated as absolute times and deletions, without conditions. A write that involves no TTL is
 * propagated as HSET, so that a Redis 7.0 replica can apply it.
 */
final class FieldExpiryCommands {

    private static final String PER_FIELD = "O(N) for N fields.";
    private static final byte[] NX = ByteText.bytes("NX");
    private static final byte[] HDEL = ByteText.bytes("HDEL");
    private static final byte[] HSET = ByteText.bytes("HSET");
    private static final byte[] HSETEX = ByteText.bytes("HSETEX");
    private static final byte[] HPEXPIREAT = ByteText.bytes("HPEXPIREAT");
    private static final byte[] HPERSIST = ByteText.bytes("HPERSIST");
    private static final byte[] FIELDS = ByteText.bytes("FIELDS");
    private static final byte[] PXAT = ByteText.bytes("PXAT");
    private static final byte[] KEEPTTL = ByteText.bytes("KEEPTTL");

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
        return hash(name, summary, "7.4.0", -6, WRITE, FAST).keys(at(1, UPDATE));
    }

    private static Command getter(String name, String summary) {
        return hash(name, summary, "7.4.0", -5, READONLY, FAST).keys(at(1, READ));
    }

    // ------------------------------------------------------------------ arguments

    /**
     * Parses {@code FIELDS numfields} of a command that has no options, and returns the index of the first field. Replies
     * with an error if the clause is missing or the count differs from the number of remaining arguments.
     */
    private static int fieldsFrom(Call call) {
        // Valkey does not check the keyword, and propagates it as given.
        if (!call.args().is(2, "fields") && !call.fromMaster()) {
            call.fail(FieldOptions.MISPLACED);
            return 0;
        }
        long count = call.integerArg(3, 1, Long.MAX_VALUE, "ERR Number of fields must be a positive integer");
        if (!call.failed() && count != call.argc() - 4) {
            call.fail(FieldOptions.MISCOUNTED);
        }
        return 4;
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
        long at = FieldOptions.timeArg(call, 2, seconds, relative);
        if (call.failed()) {
            return;
        }
        FieldOptions options = new FieldOptions(call, FieldOptions.Form.EXPIRE);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        int from = options.from;
        int end = options.end;
        call.out().array(end - from);
        boolean due = call.isDue(at);
        int[] changed = new int[end - from];
        int changes = 0;
        for (int i = from; i < end; i++) {
            if (hash == null || !contains(args, hash, i)) {
                call.out().integer(NO_FIELD);
            } else if (!options.allows(expireAt(args, hash, i), at)) {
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
            reportExpiryChange(call, hash, Arrays.copyOf(changed, changes), due, at, options.nx);
        }
    }

    /** Notifies and propagates that the fields at the given argument indexes were deleted or got a new expiry time. */
    private static void reportExpiryChange(
            Call call, HashValue hash, int[] fields, boolean deleted, long at, boolean nx) {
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
        call.notifyFields("hexpire", fields);
        call.propagation().begin((nx ? 6 : 5) + fields.length, HPEXPIREAT, 1);
        call.propagation().integer(at);
        if (nx) {
            call.propagation().arg(NX);
        }
        fields(call, fields);
    }

    private static void reportDeleted(Call call, HashValue hash, int[] fields) {
        call.modified(1, NotifyClass.HASH, "hdel");
        call.notifyFields("hdel", fields);
        call.propagation().begin(2 + fields.length, HDEL, 1);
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
        int from = fieldsFrom(call);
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
                call.out().integer(seconds ? Math.ceilDiv(millis, 1000) : millis);
            }
        }
    }

    private static void hpersist(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        call.out().array(args.count() - from);
        BitSet changed = new BitSet();
        for (int i = from; i < args.count(); i++) {
            if (hash == null || !contains(args, hash, i)) {
                call.out().integer(NO_FIELD);
            } else if (expireAt(args, hash, i) == -1) {
                call.out().integer(NO_TIME);
            } else {
                setExpireAt(args, hash, i, -1);
                call.out().integer(DONE);
                changed.set(i);
            }
        }
        if (!changed.isEmpty()) {
            call.modified(1, NotifyClass.HASH, "hpersist");
            call.notifyFields("hpersist", changed.stream().toArray());
        }
    }

    // ------------------------------------------------------------------ HGETEX, HGETDEL and HSETEX

    /**
     * Replies with the values of the fields in {@code [from, end)}, and optionally deletes each as it is read. Returns
     * the argument indexes of the fields that existed.
     */
    private static int[] values(Call call, @Nullable HashValue hash, int from, int end, boolean deletes) {
        Args args = call.args();
        call.out().array(end - from);
        int[] present = new int[end - from];
        int count = 0;
        Slice found = new Slice();
        for (int i = from; i < end; i++) {
            if (hash != null && hash.get(args.array(i), args.offset(i), args.length(i), found)) {
                found.writeTo(call.out());
                present[count++] = i;
                if (deletes) {
                    hash.remove(args.array(i), args.offset(i), args.length(i));
                }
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
        FieldOptions options = new FieldOptions(call, FieldOptions.Form.GET);
        if (call.failed()) {
            return;
        }
        long at = options.expireAt;
        boolean timed = at != -1;
        boolean due = timed && call.isDue(at);
        int[] present = values(call, hash, options.from, options.end, due);
        if (hash == null || !timed && !options.persist) {
            return;
        }
        if (timed) {
            if (!due) {
                for (int field : present) {
                    setExpireAt(args, hash, field, at);
                }
            }
            reportExpiryChange(call, hash, present, due, at, false);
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
            call.notifyFields("hpersist", kept);
            call.propagation().begin(4 + kept.length, HPERSIST, 1);
            fields(call, kept);
        }
    }

    private static void hgetdel(Call call) {
        HashValue hash = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        int from = fieldsFrom(call);
        if (call.failed()) {
            return;
        }
        int[] present = values(call, hash, from, call.argc(), true);
        if (hash == null || present.length == 0) {
            return;
        }
        call.addChanges(present.length - 1L);
        reportDeleted(call, hash, present);
    }

    private static void hsetex(Call call) {
        FieldOptions options = new FieldOptions(call, FieldOptions.Form.SET);
        if (call.failed()) {
            return;
        }
        HashValue existing = call.write(1, HashValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        int end = options.end;
        int pairs = (end - options.from) / 2;
        int present = 0;
        boolean keepsTtl = false;
        for (int i = options.from; i < end; i += 2) {
            present += existing != null && contains(args, existing, i) ? 1 : 0;
            keepsTtl |= options.keepTtl && existing != null && expireAt(args, existing, i) != -1;
        }
        if ((existing == null ? options.xx : options.nx)
                || options.fnx && present > 0
                || options.fxx && present < pairs) {
            call.out().integer(0);
            return;
        }
        // A new TTL overwrites the old one below, which is cheaper than removing the old one first.
        HashValue hash = HashCommands.setPairs(call, existing, options.from, end, options.keepTtl || options.timed());
        call.out().integer(1);
        call.addChanges(pairs - 1L);
        int[] fields = new int[pairs];
        Arrays.setAll(fields, pair -> options.from + 2 * pair);
        boolean due = options.timed() && call.isDue(options.expireAt);
        call.modified(1, NotifyClass.HASH, "hset");
        call.notifyFields("hset", fields);
        if (due) {
            for (int field : fields) {
                hash.remove(args.array(field), args.offset(field), args.length(field));
            }
            reportDeleted(call, hash, fields);
            return;
        }
        if (options.timed()) {
            for (int field : fields) {
                setExpireAt(args, hash, field, options.expireAt);
            }
            call.db().scheduleFieldExpiry(args.array(1), args.offset(1), args.length(1));
            call.notifyOnly(1, NotifyClass.HASH, "hexpire");
            call.notifyFields("hexpire", fields);
        }
        propagateSet(call, options, keepsTtl);
    }

    private static void propagateSet(Call call, FieldOptions options, boolean keepsTtl) {
        int end = options.end;
        boolean plain = !options.timed() && !keepsTtl;
        int words = end - options.from;
        call.propagation().begin(plain ? 2 + words : options.timed() ? 6 + words : 5 + words, plain ? HSET : HSETEX, 1);
        if (options.timed()) {
            call.propagation().arg(PXAT);
            call.propagation().integer(options.expireAt);
        } else if (keepsTtl) {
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
        call.propagation().begin(7, HSETEX, 1);
        call.propagation().arg(KEEPTTL);
        call.propagation().arg(FIELDS);
        call.propagation().integer(1);
        call.propagation().copyArg(2);
        call.propagation().arg(value);
    }
}
