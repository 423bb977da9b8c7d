package dev.vedette.store.family.stream;

import static dev.vedette.commands.KeySpec.READ;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.keyspace.ValueType;
import dev.vedette.store.keyspace.value.StreamConsumer;
import dev.vedette.store.keyspace.value.StreamCursor;
import dev.vedette.store.keyspace.value.StreamGroup;
import dev.vedette.store.keyspace.value.StreamId;
import dev.vedette.store.keyspace.value.StreamValue;
import dev.vedette.store.session.ByteKey;
import dev.vedette.store.session.Replies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * XREAD and XREADGROUP: read the entries after given IDs from one or more streams, optionally blocking.
 *
 * <p>With the ID {@code >}, XREADGROUP delivers new entries and adds them to the consumer's pending entries. With any
 * other ID, it returns entries that are already pending for the consumer. Each new delivery is propagated as an XCLAIM,
 * so that replicas know each entry's owner.
 */
public final class StreamReads {

    /** Maximum number of entries for an unblocked client that gave no COUNT. */
    private static final long UNBLOCKED_COUNT_DEFAULT = 1000;

    private static final String LOST = "UNBLOCKED the stream key no longer exists";

    public static final List<Command> FAMILY = List.of(
            StreamCommands.stream(
                            "xread", "Reads the entries after given IDs from one or more streams, optionally blocking.")
                    .complexity("O(N) for N entries returned. XADD serves each blocked client in O(1).")
                    .arity(-4)
                    .flags(CommandFlag.READONLY, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS)
                    .keys(streams(1))
                    .runs(call -> read(call, false)),
            StreamCommands.stream(
                            "xreadgroup",
                            "Delivers new entries, or its own pending ones, to a consumer of a group, optionally blocking.")
                    .complexity("O(N) for N entries returned. XADD serves each blocked client in O(1).")
                    .arity(-7)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS)
                    .keys(streams(4))
                    .runs(call -> read(call, true)));

    private StreamReads() {}

    private static KeySpec streams(int from) {
        return new KeySpec(0, "STREAMS", from, new KeySpec.Range(-1, 1, 2), READ);
    }

    /** The parsed arguments of XREAD or XREADGROUP. */
    private static final class ReadRequest {
        private final boolean grouped;
        private byte[] group = new byte[0];
        private byte[] consumer = new byte[0];
        private boolean groupGiven;
        private boolean noAck;
        private boolean waits;
        private long deadlineMillis;
        private long count;
        private int firstKey;
        private int keys;
        /** For each stream, the ID to read after; null stands for {@code >}. */
        private @Nullable StreamId[] after = new StreamId[0];

        ReadRequest(boolean grouped) {
            this.grouped = grouped;
        }
    }

    private static void read(Call call, boolean grouped) {
        ReadRequest request = new ReadRequest(grouped);
        options(call, request);
        if (!call.failed()) {
            check(call, request);
        }
        if (!call.failed()) {
            ids(call, request);
        }
        if (call.failed()) {
            return;
        }
        if (grouped) {
            call.propagation().suppress();
        }
        if (readNow(call, request)) {
            return;
        }
        if (!request.waits || !call.mayBlock()) {
            call.out().nilArray();
        } else {
            waitFor(call, request);
        }
    }

    // ------------------------------------------------------------------ arguments

    private static void options(Call call, ReadRequest request) {
        Args args = call.args();
        int i = 1;
        while (i < args.count() && request.firstKey == 0 && !call.failed()) {
            int more = args.count() - i - 1;
            if (more >= 1 && args.is(i, "block")) {
                block(call, request, i + 1);
                i += 2;
            } else if (more >= 1 && args.is(i, "count")) {
                request.count = Math.max(0, call.integerArg(i + 1));
                i += 2;
            } else if (more >= 1 && args.is(i, "streams")) {
                request.firstKey = i + 1;
                request.keys = more / 2;
                if (more % 2 != 0) {
                    call.fail(
                            "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
                }
            } else if (more >= 2 && args.is(i, "group")) {
                group(call, request, i);
                i += 3;
            } else if (args.is(i, "noack")) {
                if (!request.grouped) {
                    call.fail("ERR The NOACK option is only supported by XREADGROUP. You called XREAD instead.");
                }
                request.noAck = true;
                i++;
            } else {
                call.fail(Errors.SYNTAX);
            }
        }
    }

    private static void block(Call call, ReadRequest request, int arg) {
        if (call.inScript()) {
            call.fail("ERR " + call.args().latin(0) + " command is not allowed with BLOCK option from scripts");
            return;
        }
        long millis = call.integerArg(arg, "ERR timeout is not an integer or out of range");
        if (!call.failed() && millis < 0) {
            call.fail("ERR timeout is negative");
        }
        request.waits = true;
        request.deadlineMillis =
                millis == 0 || millis > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : call.nowMillis() + millis;
    }

    private static void group(Call call, ReadRequest request, int option) {
        if (!request.grouped) {
            call.fail("ERR The GROUP option is only supported by XREADGROUP. You called XREAD instead.");
            return;
        }
        request.groupGiven = true;
        request.group = call.bytes(option + 1);
        request.consumer = call.bytes(option + 2);
    }

    private static void check(Call call, ReadRequest request) {
        if (request.firstKey == 0) {
            call.fail(Errors.SYNTAX);
        } else if (request.grouped && !request.groupGiven) {
            call.fail("ERR Missing GROUP option for XREADGROUP");
        }
    }

    private static void ids(Call call, ReadRequest request) {
        request.after = new StreamId[request.keys];
        for (int i = 0; i < request.keys && !call.failed(); i++) {
            int keyArg = request.firstKey + i;
            StreamValue stream = call.read(keyArg, StreamValue.class);
            if (call.failed()) {
                return;
            }
            if (request.grouped && (stream == null || stream.group(request.group) == null)) {
                call.fail("NOGROUP No such key '" + call.args().latin(keyArg) + "' or consumer group '"
                        + StreamGroupCommands.latin(request.group) + "' in XREADGROUP with GROUP option");
                return;
            }
            request.after[i] = after(call, request, keyArg + request.keys, stream);
        }
    }

    private static @Nullable StreamId after(Call call, ReadRequest request, int arg, @Nullable StreamValue stream) {
        if (call.args().is(arg, "$")) {
            if (request.grouped) {
                call.fail("ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of"
                        + " this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID"
                        + " would just return an empty result set.");
            }
            return stream == null ? StreamId.MIN : stream.lastId();
        } else if (call.args().is(arg, ">")) {
            if (!request.grouped) {
                call.fail("ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
                        + " <consumer> option.");
            }
            return null;
        }
        StreamId id = IdArgs.exact(call, arg);
        // The maximum ID is equivalent to ">".
        return request.grouped && StreamId.MAX.equals(id) ? null : id;
    }

    // ------------------------------------------------------------------ immediate reads

    /** Replies with the available entries. Returns false, without replying, if there are none. */
    private static boolean readNow(Call call, ReadRequest request) {
        Replies out = call.out();
        int mark = out.open();
        int served = 0;
        for (int i = 0; i < request.keys; i++) {
            int keyArg = request.firstKey + i;
            StreamValue stream = call.read(keyArg, StreamValue.class);
            if (stream != null && hasEntriesFor(request, i, stream)) {
                served++;
                beginStream(
                        out,
                        call.args().array(keyArg),
                        call.args().offset(keyArg),
                        call.args().length(keyArg));
                StreamId after = request.after[i];
                if (request.grouped) {
                    deliver(call, request, call.bytes(keyArg), after, request.count);
                } else {
                    replyAfter(out, stream, after == null ? StreamId.MAX : after, request.count);
                }
            }
        }
        if (served > 0 && out.protocol() == 3) {
            out.closeMap(mark, served);
        } else if (served > 0) {
            out.closeArray(mark, served);
        }
        return served > 0;
    }

    private static boolean hasEntriesFor(ReadRequest request, int i, StreamValue stream) {
        StreamId after = request.after[i];
        if (request.grouped && after != null) {
            return true;
        }
        StreamGroup group = request.grouped ? stream.group(request.group) : null;
        StreamId from = group != null ? group.lastId() : after;
        return stream.size() > 0 && from != null && stream.lastEntryId().compareTo(from) > 0;
    }

    /** Writes the key that precedes a stream's entries. The two form an array in RESP2 and a map entry in RESP3. */
    private static void beginStream(Replies out, byte[] array, int offset, int length) {
        if (out.protocol() == 2) {
            out.array(2);
        }
        out.bulk(array, offset, length);
    }

    private static void replyAfter(Replies out, StreamValue stream, StreamId after, long count) {
        EntryReplies.entries(out, stream.cursor(after.next(), StreamId.MAX, false), count);
    }

    // ------------------------------------------------------------------ group reads

    /** Delivers one stream's entries to the consumer. The group must exist. */
    private static void deliver(Call call, ReadRequest request, byte[] key, @Nullable StreamId after, long count) {
        StreamValue stream = call.write(key, StreamValue.class);
        StreamGroup group = stream == null ? null : stream.group(request.group);
        if (stream == null || group == null) {
            throw new IllegalStateException("consumer group disappeared during XREADGROUP");
        }
        ClaimPropagator claims = new ClaimPropagator(call, key, group);
        StreamConsumer consumer = group.consumer(request.consumer);
        if (consumer == null) {
            consumer = StreamGroupCommands.createConsumer(call, key, group, request.consumer);
            if (request.noAck) {
                claims.consumer(request.consumer);
            }
        }
        consumer.seen(call.nowMillis());
        if (after == null) {
            deliverNew(call, request, stream, group, consumer, claims, count);
        } else {
            redeliver(call, stream, group, consumer, after, count);
        }
        call.addChanges(1);
    }

    private static void deliverNew(
            Call call,
            ReadRequest request,
            StreamValue stream,
            StreamGroup group,
            StreamConsumer consumer,
            ClaimPropagator claims,
            long count) {
        Replies out = call.out();
        int mark = out.open();
        int written = 0;
        StreamId before = group.lastId();
        StreamCursor cursor = stream.cursor(before.next(), StreamId.MAX, false);
        while ((count == 0 || written < count) && cursor.next()) {
            StreamId id = cursor.id();
            if (id.compareTo(group.lastId()) > 0) {
                stream.advance(group, id);
            }
            EntryReplies.entry(out, cursor);
            written++;
            if (!request.noAck) {
                claims.claim(id, makePending(call, group, consumer, id));
            }
        }
        if (request.noAck && !group.lastId().equals(before)) {
            claims.lastId();
        }
        out.closeArray(mark, written);
    }

    /** Makes an entry pending for the consumer. After XGROUP SETID, the entry may already be pending in the group. */
    private static long makePending(Call call, StreamGroup group, StreamConsumer consumer, StreamId id) {
        long place = group.addPending(id, call.nowMillis(), 1);
        if (place < 0) {
            place = group.findPending(id);
            group.deliver(place, call.nowMillis(), 1);
        }
        group.assign(place, consumer);
        return place;
    }

    private static void redeliver(
            Call call, StreamValue stream, StreamGroup group, StreamConsumer consumer, StreamId after, long count) {
        Replies out = call.out();
        int mark = out.open();
        int written = 0;
        long place = group.pendingFrom(consumer, after.next());
        while (place >= 0 && (count == 0 || written < count)) {
            StreamId id = group.pendingId(place);
            StreamCursor cursor = stream.cursor(id, id, false);
            if (cursor.next()) {
                EntryReplies.entry(out, cursor);
                group.deliver(place, call.nowMillis(), group.deliveries(place) + 1);
            } else {
                out.array(2);
                EntryReplies.id(out, id);
                out.nilArray();
            }
            written++;
            place = group.nextPending(consumer, place);
        }
        out.closeArray(mark, written);
    }

    // ------------------------------------------------------------------ blocking reads

    private static void waitFor(Call call, ReadRequest request) {
        List<byte[]> keys = new ArrayList<>();
        Map<ByteKey, @Nullable StreamId> after = new HashMap<>();
        for (int i = 0; i < request.keys; i++) {
            byte[] key = call.bytes(request.firstKey + i);
            keys.add(key);
            after.putIfAbsent(new ByteKey(key), request.after[i]); // For a repeated key, the first ID applies.
        }
        call.waitForKeys(
                keys,
                ValueType.STREAM,
                request.deadlineMillis,
                (again, key) -> serve(again, request, key, after.get(new ByteKey(key))),
                session -> session.replies().nilArray(),
                request.grouped ? LOST : null);
    }

    /** Serves a blocked client from a stream that has changed. Returns false if the client must stay blocked. */
    private static boolean serve(Call call, ReadRequest request, byte[] key, @Nullable StreamId after) {
        StreamValue stream = call.ofType(call.db().peek(key, 0, key.length), StreamValue.class);
        if (stream == null) {
            throw new IllegalStateException("unblocked on a key that holds no stream");
        }
        StreamGroup group = request.grouped ? stream.group(request.group) : null;
        if (request.grouped && group == null) {
            call.fail("NOGROUP the consumer group this client was blocked on no longer exists");
            return true;
        }
        StreamId from = group != null ? group.lastId() : after;
        if (from == null || stream.lastId().compareTo(from) <= 0) {
            return false;
        }
        Replies out = call.out();
        if (out.protocol() == 3) {
            out.map(1);
        } else {
            out.array(1);
        }
        beginStream(out, key, 0, key.length);
        long count = request.count == 0 ? UNBLOCKED_COUNT_DEFAULT : request.count;
        if (request.grouped) {
            deliver(call, request, key, null, count);
        } else {
            replyAfter(out, stream, from, count);
        }
        return true;
    }
}
