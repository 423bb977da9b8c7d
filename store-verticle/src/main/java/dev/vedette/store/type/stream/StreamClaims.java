package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.stream.StreamCommands.stream;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.reply.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Commands on a consumer group's pending entries list: XACK, XPENDING, XCLAIM and XAUTOCLAIM. */
final class StreamClaims {

    private static final long AUTOCLAIM_COUNT = 100;
    private static final int ATTEMPTS_FACTOR = 10;
    private static final int ID_BYTES = 16;

    public static final List<Command> FAMILY = List.of(
            stream("xack", "Acknowledges entries, removing them from a group's pending entries list.")
                    .complexity("O(N) for N IDs.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(StreamClaims::xack),
            stream("xpending", "Lists or summarizes the pending entries of a consumer group.")
                    .complexity(
                            "O(N) for N pending entries returned or skipped by IDLE; without a range, for N consumers.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(StreamClaims::xpending),
            stream("xclaim", "Transfers pending entries to another consumer.")
                    .complexity("O(log(N)) per ID, for N pending entries in the group.")
                    .arity(-6)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .tips("nondeterministic_output")
                    .runs(StreamClaims::xclaim),
            stream(
                            "xautoclaim",
                            "Transfers pending entries that have been idle for a minimum time to another consumer.")
                    .since("6.2.0")
                    .complexity("O(N) for a COUNT of N.")
                    .arity(-6)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .tips("nondeterministic_output")
                    .runs(StreamClaims::xautoclaim));

    private StreamClaims() {}

    // ------------------------------------------------------------------ XACK

    private static void xack(Call call) {
        StreamValue stream = call.read(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null || stream.group(call.bytes(2)) == null) {
            call.out().integer(0);
            return;
        }
        StreamId[] ids = StreamCommands.ids(call, 3, call.argc());
        if (ids == null) {
            return;
        }
        StreamGroup group = groupForChange(call);
        int acknowledged = 0;
        for (StreamId id : ids) {
            long place = group.findPending(id);
            if (place >= 0) {
                group.removePending(place);
                acknowledged++;
            }
        }
        call.addChanges(acknowledged);
        call.out().integer(acknowledged);
    }

    /** Looks up the existing group again for writing, because the copy that was read may belong to a snapshot. */
    private static StreamGroup groupForChange(Call call) {
        StreamValue stream = Objects.requireNonNull(call.write(1, StreamValue.class));
        return Objects.requireNonNull(stream.group(call.bytes(2)));
    }

    static void failNoGroup(Call call) {
        call.fail("NOGROUP No such key '" + call.args().latin(1) + "' or consumer group '"
                + call.args().latin(2) + "'");
    }

    // ------------------------------------------------------------------ XPENDING

    private static void xpending(Call call) {
        boolean summary = call.argc() == 3;
        if (!summary && (call.argc() < 6 || call.argc() > 9)) {
            call.fail(Errors.SYNTAX);
            return;
        }
        PendingRange range = summary ? null : PendingRange.of(call);
        if (call.failed()) {
            return;
        }
        StreamValue stream = call.read(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        StreamGroup group = stream == null ? null : stream.group(call.bytes(2));
        if (group == null) {
            failNoGroup(call);
        } else if (range == null) {
            replySummary(call.out(), group);
        } else {
            range.reply(call, group);
        }
    }

    private static void replySummary(Replies out, StreamGroup group) {
        out.array(4);
        out.integer(group.pending());
        if (group.pending() == 0) {
            out.nil();
            out.nil();
            out.nilArray();
            return;
        }
        EntryReplies.id(out, group.pendingId(group.firstPending()));
        EntryReplies.id(out, group.pendingId(group.lastPending()));
        int mark = out.open();
        int shown = 0;
        for (StreamConsumer consumer : group.consumers()) {
            if (consumer.pending() > 0) {
                out.array(2);
                out.bulk(consumer.name());
                out.bulkInteger(consumer.pending());
                shown++;
            }
        }
        out.closeArray(mark, shown);
    }

    /** Returns the name of a pending entry's consumer, which is empty for a released entry. */
    static byte[] ownerName(StreamGroup group, long place) {
        StreamConsumer owner = group.owner(place);
        return owner == null ? new byte[0] : owner.name();
    }

    /** Returns whether a pending entry may be claimed: it is released, or has been idle for the minimum time. */
    static boolean isClaimable(StreamGroup group, long place, long idleMinMillis, long nowMillis) {
        return idleMinMillis == 0
                || group.isReleased(place)
                || nowMillis - group.deliveredAtMillis(place) >= idleMinMillis;
    }

    /** Returns a pending entry's delivery count after one more delivery. The maximum, set by XNACK FATAL, is kept. */
    static long nextDeliveries(StreamGroup group, long place) {
        long deliveries = group.deliveries(place);
        return deliveries == Long.MAX_VALUE ? deliveries : deliveries + 1;
    }

    /** The filter arguments of the extended form of XPENDING. */
    @SuppressWarnings("ArrayRecordComponent") // Lives for one call and is never compared.
    private record PendingRange(StreamId start, StreamId end, long count, long idleMin, byte @Nullable [] consumer) {

        /** Parses the arguments. Replies with an error and returns null if they are invalid. */
        static @Nullable PendingRange of(Call call) {
            int first = 3;
            long idleMin = 0;
            if (call.args().is(3, "idle")) {
                idleMin = call.integerArg(4);
                if (!call.failed() && call.argc() < 8) {
                    call.fail(Errors.SYNTAX);
                }
                first = 5;
            }
            if (call.failed()) {
                return null;
            }
            long count = call.integerArg(first + 2);
            if (call.failed()) {
                return null;
            }
            StreamId start = IdArgs.start(call, first);
            StreamId end = start == null ? null : IdArgs.end(call, first + 1);
            if (start == null || end == null) {
                return null;
            }
            byte[] consumer = first + 3 < call.argc() ? call.bytes(first + 3) : null;
            return new PendingRange(start, end, count, idleMin, consumer);
        }

        void reply(Call call, StreamGroup group) {
            Replies out = call.out();
            StreamConsumer only = consumer == null ? null : group.consumer(consumer);
            if (consumer != null && only == null) {
                out.array(0);
                return;
            }
            int mark = out.open();
            int shown = 0;
            long place = only == null ? group.pendingFrom(start) : group.pendingFrom(only, start);
            while (place >= 0 && shown < count && group.pendingId(place).compareTo(end) <= 0) {
                long idle = call.nowMillis() - group.deliveredAtMillis(place);
                boolean released = group.isReleased(place);
                if (idleMin == 0 || idle >= idleMin || released) {
                    out.array(4);
                    EntryReplies.id(out, group.pendingId(place));
                    out.bulk(ownerName(group, place));
                    out.integer(released ? -1 : Math.max(0, idle));
                    out.integer(group.deliveries(place));
                    shown++;
                }
                place = only == null ? group.nextPending(place) : group.nextPending(only, place);
            }
            out.closeArray(mark, shown);
        }
    }

    // ------------------------------------------------------------------ XCLAIM

    /** The options of XCLAIM. */
    private static final class ClaimOptions {
        long idleMin;
        boolean force;
        boolean justId;
        /** The delivery time to set, or -1 for now. */
        long deliveredAt = -1;
        /** The delivery count to set, or -1 if RETRYCOUNT was not given. */
        long deliveries = -1;

        StreamId lastId = StreamId.MIN;
        /** Index of the first argument after the IDs. */
        int endOfIds;
    }

    private static void xclaim(Call call) {
        StreamValue stream = call.read(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null || stream.group(call.bytes(2)) == null) {
            failNoGroup(call);
            return;
        }
        ClaimOptions options = claimOptions(call);
        if (call.failed()) {
            return;
        }
        call.propagation().suppress();
        StreamGroup group = groupForChange(call);
        new Claim(call, group, options.justId).run(options);
    }

    private static ClaimOptions claimOptions(Call call) {
        ClaimOptions options = new ClaimOptions();
        Args args = call.args();
        options.idleMin = Math.max(0, call.integerArg(4, "ERR Invalid min-idle-time argument for XCLAIM"));
        int i = 5;
        while (!call.failed() && i < args.count() && IdArgs.exactOrNull(args, i) != null) {
            i++;
        }
        options.endOfIds = i;
        while (!call.failed() && i < args.count()) {
            i = claimOption(call, options, i);
        }
        return options;
    }

    /** Parses one option and returns the index of the next argument. */
    private static int claimOption(Call call, ClaimOptions options, int i) {
        Args args = call.args();
        boolean more = i + 1 < args.count();
        if (args.is(i, "force")) {
            options.force = true;
            return i + 1;
        } else if (args.is(i, "justid")) {
            options.justId = true;
            return i + 1;
        } else if (more && args.is(i, "idle")) {
            long idle = call.integerArg(i + 1, "ERR Invalid IDLE option argument for XCLAIM");
            options.deliveredAt = call.nowMillis() - idle;
        } else if (more && args.is(i, "time")) {
            options.deliveredAt = call.integerArg(i + 1, "ERR Invalid TIME option argument for XCLAIM");
        } else if (more && args.is(i, "retrycount")) {
            options.deliveries = call.integerArg(i + 1, "ERR Invalid RETRYCOUNT option argument for XCLAIM");
        } else if (more && args.is(i, "lastid")) {
            StreamId id = IdArgs.exact(call, i + 1);
            options.lastId = id == null ? StreamId.MIN : id;
        } else {
            call.fail("ERR Unrecognized XCLAIM option '" + args.latin(i) + "'");
        }
        return i + 2;
    }

    /** Transfers pending entries to one consumer, writes the reply and propagates each transfer. */
    private static final class Claim {
        private final Call call;
        private final EntryFinder entries;
        private final StreamGroup group;
        private final ClaimPropagator claims;
        private final boolean justId;
        private final StreamConsumer consumer;
        private final boolean created;

        Claim(Call call, StreamGroup group, boolean justId) {
            this.call = call;
            this.entries = new EntryFinder(Objects.requireNonNull(call.write(1, StreamValue.class)));
            this.group = group;
            this.justId = justId;
            this.claims = new ClaimPropagator(call, call.bytes(1), group);
            StreamConsumer known = group.consumer(call.bytes(3));
            this.created = known == null;
            this.consumer = known != null
                    ? known
                    : StreamGroupCommands.createConsumer(call, call.bytes(1), group, call.bytes(3));
            consumer.seen(call.nowMillis());
        }

        /** Propagates a new consumer that no XCLAIM has created on the replicas. */
        void finish() {
            if (created && consumer.pending() == 0) {
                claims.consumer(consumer.name());
            }
        }

        void run(ClaimOptions options) {
            boolean advanced = options.lastId.compareTo(group.lastId()) > 0;
            if (advanced) {
                group.setLast(options.lastId, group.entriesRead());
            }
            long now = call.nowMillis();
            long requested = options.deliveredAt;
            long deliveredAt = requested < 0 || requested > now ? now : requested;
            int mark = call.out().open();
            int claimed = 0;
            for (int arg = 5; arg < options.endOfIds; arg++) {
                StreamId id = Objects.requireNonNull(IdArgs.exactOrNull(call.args(), arg));
                if (claim(id, options, deliveredAt)) {
                    claimed++;
                }
            }
            if (advanced && claimed == 0) {
                claims.lastId();
                call.addChanges(1);
            }
            call.out().closeArray(mark, claimed);
            finish();
            if (claimed > 0 && deliveredAt < now) {
                // A backdated entry becomes claimable sooner than blocked readers expect.
                call.wake(1);
            }
        }

        private boolean claim(StreamId id, ClaimOptions options, long deliveredAt) {
            long place = group.findPending(id);
            StreamCursor entry = entries.find(id);
            if (entry == null) {
                if (place >= 0) {
                    drop(id, place);
                }
                return false;
            }
            if (place < 0) {
                if (!options.force) {
                    return false;
                }
                place = group.addPending(id, call.nowMillis(), 1);
            } else if (!isClaimable(group, place, options.idleMin, call.nowMillis())) {
                return false;
            }
            long deliveries = group.deliveries(place);
            if (options.deliveries >= 0) {
                deliveries = options.deliveries;
            } else if (!justId) {
                deliveries = nextDeliveries(group, place);
            }
            take(entry, place, deliveredAt, deliveries);
            return true;
        }

        /** Removes a pending entry whose stream entry has been deleted. */
        void drop(StreamId id, long place) {
            claims.removed(id);
            call.addChanges(1);
            group.removePending(place);
        }

        void take(StreamCursor entry, long place, long deliveredAt, long deliveries) {
            StreamId id = entry.id();
            consumer.active(call.nowMillis());
            group.deliver(place, deliveredAt, deliveries);
            group.assign(place, consumer);
            if (justId) {
                EntryReplies.id(call.out(), id);
            } else {
                EntryReplies.entry(call.out(), entry);
            }
            claims.claim(id, place);
            call.addChanges(1);
        }
    }

    // ------------------------------------------------------------------ XAUTOCLAIM

    private static void xautoclaim(Call call) {
        long idleMin = Math.max(0, call.integerArg(4, "ERR Invalid min-idle-time argument for XAUTOCLAIM"));
        StreamId start = call.failed() ? null : IdArgs.start(call, 5);
        if (start == null) {
            return;
        }
        long count = AUTOCLAIM_COUNT;
        boolean justId = false;
        for (int i = 6; i < call.argc(); i++) {
            if (i + 1 < call.argc() && call.args().is(i, "count")) {
                count = call.integerArg(++i, 1, Long.MAX_VALUE / ID_BYTES, "ERR COUNT must be > 0");
            } else if (call.args().is(i, "justid")) {
                justId = true;
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return;
            }
        }
        StreamValue stream = call.read(1, StreamValue.class);
        if (call.failed()) {
            return;
        }
        if (stream == null || stream.group(call.bytes(2)) == null) {
            failNoGroup(call);
            return;
        }
        call.propagation().suppress();
        autoclaim(call, start, idleMin, count, justId);
    }

    private static void autoclaim(Call call, StreamId start, long idleMin, long count, boolean justId) {
        StreamGroup group = groupForChange(call);
        Claim claim = new Claim(call, group, justId);
        Replies out = call.out();
        List<StreamId> deleted = new ArrayList<>();
        out.array(3);
        int mark = out.open();
        int claimed = 0;
        long left = count;
        long attempts = count * ATTEMPTS_FACTOR;
        long place = group.pendingFrom(start);
        for (; place >= 0 && left > 0 && attempts > 0; attempts--) {
            StreamId id = group.pendingId(place);
            StreamCursor entry = claim.entries.find(id);
            if (entry == null) {
                claim.drop(id, place);
                deleted.add(id);
                left--;
                place = group.pendingFrom(id);
                continue;
            }
            if (isClaimable(group, place, idleMin, call.nowMillis())) {
                long deliveries = justId ? group.deliveries(place) : nextDeliveries(group, place);
                claim.take(entry, place, call.nowMillis(), deliveries);
                claimed++;
                left--;
            }
            place = group.nextPending(place);
        }
        claim.finish();
        out.closeArray(mark, EntryReplies.word(place < 0 ? StreamId.MIN : group.pendingId(place)), claimed);
        out.array(deleted.size());
        for (StreamId id : deleted) {
            EntryReplies.id(out, id);
        }
    }
}
