package dev.vedette.store.family.sharding;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.sharding.ClusterState;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.wire.resp.HashSlot;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** CLUSTER SLOT-STATS. Its only metric is the key count, as in Redis and Valkey by default. */
record SlotStats(ClusterState state) {
    private static final int DEFAULT_LIMIT = 16;

    void run(Call call) {
        if (call.argc() == 5 && call.args().is(2, "slotsrange")) {
            range(call);
        } else if (!call.args().is(2, "orderby")) {
            MembershipCommands.refuseArguments(call);
        } else if (call.args().is(3, "key-count")) {
            ordered(call);
        } else {
            call.fail("ERR Unrecognized sort metric for ORDERBY.");
        }
    }

    private void range(Call call) {
        int first = SlotCommands.slotArg(call, 3);
        int last = call.failed() ? first : SlotCommands.slotArg(call, 4);
        if (!call.failed() && first > last) {
            call.fail("ERR Start slot number " + first + " is greater than end slot number " + last);
        }
        if (!call.failed()) {
            reply(call, owned(first, last).toList());
        }
    }

    private void ordered(Call call) {
        Args args = call.args();
        long limit = DEFAULT_LIMIT;
        boolean ascending = false;
        int limits = 0;
        int orders = 0;
        for (int i = 4; i < args.count() && !call.failed(); i++) {
            if (args.is(i, "limit") && i + 1 < args.count()) {
                limits++;
                limit = call.integerArg(
                        ++i,
                        1,
                        HashSlot.COUNT,
                        "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).");
            } else if (args.is(i, "asc") || args.is(i, "desc")) {
                orders++;
                ascending = args.is(i, "asc");
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (!call.failed() && Math.max(limits, orders) > 1) {
                call.fail("ERR Multiple filters of the same type are disallowed.");
            }
        }
        if (!call.failed()) {
            Comparator<Integer> byKeys = Comparator.comparingLong(call.db()::slotSize);
            reply(
                    call,
                    owned(0, HashSlot.COUNT - 1)
                            .sorted(ascending ? byKeys : byKeys.reversed())
                            .limit(limit)
                            .toList());
        }
    }

    private Stream<Integer> owned(int first, int last) {
        return IntStream.rangeClosed(first, last).filter(state.layout()::owns).boxed();
    }

    private static void reply(Call call, List<Integer> slots) {
        Replies out = call.out();
        out.array(slots.size());
        for (int slot : slots) {
            out.array(2);
            out.integer(slot);
            out.map(1);
            out.field("key-count", call.db().slotSize(slot));
        }
    }
}
