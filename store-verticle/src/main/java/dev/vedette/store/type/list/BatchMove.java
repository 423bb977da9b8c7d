package dev.vedette.store.type.list;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Propagation;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * LMOVEM and BLMOVEM, which move several elements between lists. They are propagated as pushes and pops, which every server has.
 *
 * @param exactly whether to move nothing if the source has fewer than {@code count} elements
 * @param reverses whether the elements arrive in the opposite of their order in the source
 */
record BatchMove(Side from, Side to, long count, boolean exactly, boolean reverses) {

    private static final int ELEMENTS_PER_COMMAND = 1024;

    static void run(Call call, boolean blocking) {
        BatchMove move = parse(call, blocking ? 6 : 5);
        long deadlineMillis = blocking && move != null ? call.deadlineArg(5) : 0;
        if (move == null || call.failed() || move.attempt(call)) {
            return;
        }
        if (blocking && call.mayBlock()) {
            call.waitForKeys(
                    List.of(call.bytes(1)),
                    ValueType.LIST,
                    deadlineMillis,
                    (again, _) -> move.attempt(again),
                    session -> session.replies().nilArray());
        } else {
            call.out().nilArray();
        }
    }

    private static @Nullable BatchMove parse(Call call, int options) {
        Args args = call.args();
        Side from = Side.of(call, 3);
        Side to = call.failed() ? from : Side.of(call, 4);
        if (call.failed()) {
            return null;
        } else if (call.argc() == options) {
            return new BatchMove(from, to, 1, false, false);
        } else if (call.argc() != options + 3
                || !(args.is(options, "count") || args.is(options, "exactly"))
                || !(args.is(options + 2, "obo") || args.is(options + 2, "bulk"))) {
            call.fail(Errors.SYNTAX);
            return null;
        }
        long count = call.integerArg(options + 1, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
        return call.failed()
                ? null
                : new BatchMove(
                        from, to, count, args.is(options, "exactly"), from == to && args.is(options + 2, "obo"));
    }

    /** Returns false, without a reply, if the source has too few elements. */
    private boolean attempt(Call call) {
        ListValue source = call.write(1, ListValue.class);
        if (source == null || (exactly && source.size() < count)) {
            return call.failed();
        }
        ListValue destination = call.write(2, ListValue.class);
        if (call.failed()) {
            return true;
        }
        long moved = Math.min(count, source.size());
        ListValue target = destination == null ? ListCommands.newList(call) : destination;
        transfer(call, source, target, moved);
        reply(call.out(), target, moved);
        if (destination == null) {
            call.put(2, target);
        }
        propagate(call, target, moved);
        call.modified(2, NotifyClass.LIST, to.pushEvent);
        call.wake(2);
        call.modified(1, NotifyClass.LIST, from.popEvent);
        call.removeIfEmpty(1, source);
        return true;
    }

    /** Each step between equal ends reverses the order. A list cannot pass elements to the same end of itself, so they go through a spare one. */
    private void transfer(Call call, ListValue source, ListValue target, long moved) {
        if (from != to || (reverses && source != target)) {
            moveEach(call, source, from, target, to, moved);
            return;
        }
        ListValue spare = ListCommands.newList(call);
        moveEach(call, source, from, spare, from, moved);
        moveEach(call, spare, reverses ? from.opposite() : from, target, to, moved);
    }

    private static void moveEach(Call call, ListValue source, Side from, ListValue target, Side to, long moved) {
        for (long i = 0; i < moved; i++) {
            if (source.length(from) + target.blobBytes() > ListValue.PACKED_BYTES_MAX) {
                call.keyspace().attach(target);
            }
            source.move(from, target, to);
        }
    }

    private long firstIndex(ListValue target, long moved) {
        return to == Side.LEFT ? 0 : target.size() - moved;
    }

    private void reply(Replies out, ListValue target, long moved) {
        out.array(moved);
        ListValue.Cursor cursor = target.forward(firstIndex(target, moved));
        for (long i = 0; i < moved && cursor.next(); i++) {
            cursor.writeTo(out);
        }
    }

    /** A list that is its own destination must never become empty on a replica, or it would lose its TTL. */
    private void propagate(Call call, ListValue target, long moved) {
        Propagation stream = call.propagation();
        long first = firstIndex(target, moved);
        if (from == to && call.args().same(1, 2)) {
            ListValue.Cursor cursor = target.forward(first);
            for (long i = 0; i < (reverses ? moved : 1) && cursor.next(); i++) {
                stream.command(ByteText.bytes("LSET"), call.bytes(2), Decimals.bytes(first + i), cursor.toArray());
            }
            return;
        }
        ListValue.Cursor cursor = to == Side.LEFT ? target.backward(moved - 1) : target.forward(first);
        for (long left = moved; left > 0; left -= ELEMENTS_PER_COMMAND) {
            int batch = (int) Math.min(left, ELEMENTS_PER_COMMAND);
            stream.begin(2 + batch, ByteText.bytes(to == Side.LEFT ? "LPUSH" : "RPUSH"), 2);
            for (int i = 0; i < batch && cursor.next(); i++) {
                stream.arg(cursor.toArray());
            }
        }
        stream.begin(3, from.popCommand(), 1);
        stream.integer(moved);
    }
}
