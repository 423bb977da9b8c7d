package dev.vedette.store.type.stream;

import static dev.vedette.commands.KeySpec.READ;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * XREAD and XREADGROUP: read the entries after given IDs from one or more streams, optionally blocking.
 *
 * <p>With the ID {@code >}, XREADGROUP delivers new entries and adds them to the consumer's pending entries. With any
 * other ID, it returns entries that are already pending for the consumer. See {@link GroupDelivery}.
 */
final class StreamReads {

    /** The shortest interval at which a blocked CLAIM checks for entries that were delivered after it blocked. */
    private static final long RECHECK_MIN_MILLIS = 100;

    public static final List<Command> FAMILY = List.of(
            StreamCommands.stream(
                            "xread", "Reads the entries after given IDs from one or more streams, optionally blocking.")
                    .complexity("O(N) for N entries returned. XADD retries each blocked client in O(K) for its K keys.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS)
                    .keys(streams(1))
                    .runs(call -> read(call, false)),
            StreamCommands.stream(
                            "xreadgroup",
                            "Delivers new entries, or its own pending ones, to a consumer of a group, optionally blocking.")
                    .complexity("O(N) for N entries returned. XADD retries each blocked client in O(K) for its K keys.")
                    .arity(-7)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS)
                    .keys(streams(4))
                    .runs(call -> read(call, true)));

    private final ReadOptions options;
    /** For each stream, the ID to read after; null stands for {@code >}. */
    private final @Nullable StreamId[] after;
    /** After a read that found nothing: the time until CLAIM can take an entry that is pending now. */
    private long millisUntilClaimable;

    private StreamReads(ReadOptions options) {
        this.options = options;
        this.after = new StreamId[options.keys];
    }

    private static KeySpec streams(int from) {
        return new KeySpec(0, "STREAMS", from, new KeySpec.Range(-1, 1, 2), READ);
    }

    private static void read(Call call, boolean grouped) {
        ReadOptions options = new ReadOptions(call, grouped);
        if (!call.failed()) {
            new StreamReads(options).run(call);
        }
    }

    private void run(Call call) {
        for (int i = 0; i < options.keys && !call.failed(); i++) {
            StreamValue stream = checked(call, i, call.lookup(options.firstKey + i));
            if (!call.failed()) {
                after[i] = idArg(call, options.firstKey + options.keys + i, stream);
            }
        }
        if (call.failed()) {
            return;
        }
        call.propagation().suppress();
        if (reply(call)) {
            return;
        }
        if (options.blocks && call.mayBlock()) {
            block(call);
        } else {
            call.out().nilArray();
        }
    }

    /** Returns the stream in the entry of the i-th key, or null. Fails the call for a wrong type or a missing group. */
    private @Nullable StreamValue checked(Call call, int i, @Nullable Object entry) {
        StreamValue stream = call.ofType(entry, StreamValue.class);
        if (!call.failed() && options.grouped && (stream == null || stream.group(options.group) == null)) {
            call.fail("NOGROUP No such key '" + call.args().latin(options.firstKey + i) + "' or consumer group '"
                    + ByteText.of(options.group) + "' in XREADGROUP with GROUP option");
        }
        return stream;
    }

    private @Nullable StreamId idArg(Call call, int arg, @Nullable StreamValue stream) {
        boolean lastEntry = call.args().is(arg, "+");
        if (lastEntry || call.args().is(arg, "$")) {
            if (options.grouped) {
                String id = call.args().latin(arg);
                call.fail("ERR The " + id + " ID is meaningless in the context of XREADGROUP: you want to read the"
                        + " history of this consumer by specifying a proper ID, or use the > ID to get new messages."
                        + " The " + id + " ID would just return an empty result set.");
            }
            if (stream == null) {
                return StreamId.MIN;
            }
            return lastEntry && stream.size() > 0 ? stream.lastEntryId().previous() : stream.lastId();
        } else if (call.args().is(arg, ">")) {
            if (!options.grouped) {
                call.fail("ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
                        + " <consumer> option.");
            }
            return null;
        }
        StreamId id = IdArgs.exact(call, arg);
        // The maximum ID is equivalent to ">".
        return options.grouped && StreamId.MAX.equals(id) ? null : id;
    }

    // ------------------------------------------------------------------ replying

    /** Replies with the available entries. Returns false, without replying, if there are none. */
    private boolean reply(Call call) {
        Replies out = call.out();
        int mark = out.open();
        int served = 0;
        millisUntilClaimable = Long.MAX_VALUE;
        ReplyBudget budget = new ReplyBudget(out, options);
        for (int i = 0; i < options.keys && !budget.isSpent(); i++) {
            if (options.grouped ? replyForGroup(call, i, budget) : replyAfterId(call, i, budget)) {
                served++;
            }
        }
        if (served == 0) {
            out.discard(mark);
        } else if (out.protocol() == 3) {
            out.closeMap(mark, served);
        } else {
            out.closeArray(mark, served);
        }
        return served > 0;
    }

    private boolean replyAfterId(Call call, int i, ReplyBudget budget) {
        StreamValue stream = call.read(options.firstKey + i, StreamValue.class);
        StreamId from = Objects.requireNonNull(after[i]);
        if (stream == null || stream.size() == 0 || stream.lastEntryId().compareTo(from) <= 0) {
            return false;
        }
        beginStream(call, i);
        Replies out = call.out();
        StreamCursor cursor = stream.cursor(from.next(), StreamId.MAX, false);
        int mark = out.open();
        int written = 0;
        for (; !budget.isFull(written) && !out.isMuted() && cursor.next(); written++) {
            EntryReplies.entry(out, cursor);
            budget.addEntry();
        }
        out.closeArray(mark, written);
        return true;
    }

    private boolean replyForGroup(Call call, int i, ReplyBudget budget) {
        GroupDelivery delivery = new GroupDelivery(call, options, budget, call.bytes(options.firstKey + i));
        StreamId from = after[i];
        boolean serves = from != null || delivery.hasEntries();
        if (serves) {
            beginStream(call, i);
            if (from == null) {
                delivery.deliverNew();
            } else {
                delivery.redeliver(from);
            }
        } else if (options.claimIdleMillis != ReadOptions.NO_CLAIM) {
            millisUntilClaimable = Math.min(millisUntilClaimable, delivery.millisUntilClaimable());
        }
        delivery.finish();
        return serves;
    }

    /** Writes the key that precedes a stream's entries. The two form an array in RESP2 and a map entry in RESP3. */
    private void beginStream(Call call, int i) {
        Args args = call.args();
        int key = options.firstKey + i;
        if (call.out().protocol() == 2) {
            call.out().array(2);
        }
        call.out().bulk(args.array(key), args.offset(key), args.length(key));
    }

    // ------------------------------------------------------------------ blocking

    private void block(Call call) {
        List<byte[]> keys = new ArrayList<>();
        for (int i = 0; i < options.keys; i++) {
            keys.add(call.bytes(options.firstKey + i));
        }
        call.waitForKeys(
                keys,
                ValueType.STREAM,
                options.deadlineMillis,
                (again, key) -> retry(again),
                session -> session.replies().nilArray(),
                options.grouped);
        if (!call.failed()) {
            scheduleClaim(call);
        }
    }

    /** Repeats the read for a blocked client. Returns false if the client must stay blocked. */
    private boolean retry(Call call) {
        for (int i = 0; i < options.keys && !call.failed(); i++) {
            checked(call, i, call.peek(options.firstKey + i));
        }
        if (call.failed() || reply(call)) {
            return true;
        }
        scheduleClaim(call);
        return false;
    }

    /** Schedules a retry for the time at which an entry, pending now or delivered later, may have become idle. */
    private void scheduleClaim(Call call) {
        if (options.claimIdleMillis != ReadOptions.NO_CLAIM) {
            call.retryAfter(Math.min(millisUntilClaimable, Math.max(options.claimIdleMillis, RECHECK_MIN_MILLIS)));
        }
    }
}
