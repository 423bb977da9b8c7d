package dev.vedette.store.type.list;

import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.commands.KeySpec.range;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.BlockedClients;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.session.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Blocking list commands.
 *
 * <p>Each command first tries its keys in order. If none has an element, the client blocks, and the same code runs
 * again for the first key that receives one. A successful command is propagated as its non-blocking equivalent.
 */
final class BlockingListCommands {

    private static final byte[] LMOVE = "LMOVE".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] RPOPLPUSH = "RPOPLPUSH".getBytes(StandardCharsets.US_ASCII);

    public static final List<Command> FAMILY = List.of(
            ListCommands.list("blpop", "Pops the head of the first non-empty list, blocking until there is one.")
                    .since("2.0.0")
                    .complexity("O(N) for N keys.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> popOrWait(call, Side.LEFT)),
            ListCommands.list("brpop", "Pops the tail of the first non-empty list, blocking until there is one.")
                    .since("2.0.0")
                    .complexity("O(N) for N keys.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> popOrWait(call, Side.RIGHT)),
            ListCommands.list(
                            "blmove", "Moves an element from one list to another, blocking while the source is empty.")
                    .since("6.2.0")
                    .complexity("O(1)")
                    .arity(6)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.BLOCKING)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(BlockingListCommands::blmove),
            ListCommands.list(
                            "brpoplpush",
                            "Moves the tail of one list to the head of another, blocking while the source is empty.")
                    .since("2.2.0")
                    .complexity("O(1)")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.BLOCKING)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(BlockingListCommands::brpoplpush),
            ListCommands.list("blmpop", "Pops elements from the first non-empty list, blocking until there is one.")
                    .since("7.0.0")
                    .complexity("O(N+M) for N keys and M elements popped.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS)
                    .keys(counted(2, ACCESS_DELETE))
                    .runs(BlockingListCommands::blmpop));

    private BlockingListCommands() {}

    /** Tries to pop from the list at one key argument. Returns true if it popped and replied. */
    @FunctionalInterface
    private interface PopAttempt {
        boolean on(Call call, int arg);
    }

    // ------------------------------------------------------------------ pops

    private static void popOrWait(Call call, Side side) {
        int timeoutArg = call.argc() - 1;
        tryOrWait(call, timeoutArg, 1, timeoutArg, (again, arg) -> popWithKey(again, arg, side));
    }

    private static boolean popWithKey(Call call, int arg, Side side) {
        ListValue list = call.write(arg, ListValue.class);
        if (list == null) {
            return false;
        }
        Args args = call.args();
        Replies out = call.out();
        out.array(2);
        out.bulk(args.array(arg), args.offset(arg), args.length(arg));
        ListCommands.replyEnd(out, list, side);
        call.propagation().begin(2);
        call.propagation().arg(side.popCommand());
        call.propagation().copyArg(arg);
        ListCommands.removePopped(call, arg, list, side, 1);
        return true;
    }

    private static void blmpop(Call call) {
        ListCommands.MultiPop request = ListCommands.parseMultiPop(call, 2);
        if (request != null) {
            tryOrWait(
                    call,
                    1,
                    request.first(),
                    request.first() + request.keys(),
                    (again, arg) -> ListCommands.popWithKey(again, arg, request.side(), request.count()));
        }
    }

    /** Tries the key arguments {@code [first, end)} in order, and blocks the client on them if none has an element. */
    private static void tryOrWait(Call call, int timeoutArg, int first, int end, PopAttempt attempt) {
        long deadlineMillis = call.deadlineArg(timeoutArg);
        for (int arg = first; arg < end && !call.failed(); arg++) {
            if (attempt.on(call, arg)) {
                return;
            }
        }
        if (call.failed()) {
            return;
        }
        if (!call.mayBlock()) {
            call.out().nilArray();
            return;
        }
        List<byte[]> keys = new ArrayList<>();
        for (int arg = first; arg < end; arg++) {
            keys.add(call.bytes(arg));
        }
        waitFor(call, keys, deadlineMillis, (again, key) -> attempt.on(again, argOf(again.args(), key, first, end)));
    }

    private static int argOf(Args args, byte[] key, int first, int end) {
        for (int arg = first; arg < end; arg++) {
            if (Arrays.equals(args.bytes(arg), key)) {
                return arg;
            }
        }
        throw new IllegalStateException("blocked on a key that is not among the command's arguments");
    }

    // ------------------------------------------------------------------ moves

    private static void blmove(Call call) {
        Side from = Side.of(call, 3);
        if (call.failed()) {
            return;
        }
        Side to = Side.of(call, 4);
        if (!call.failed()) {
            moveOrWait(call, from, to, 5);
        }
    }

    private static void brpoplpush(Call call) {
        moveOrWait(call, Side.RIGHT, Side.LEFT, 3);
    }

    private static void moveOrWait(Call call, Side from, Side to, int timeoutArg) {
        long deadlineMillis = call.deadlineArg(timeoutArg);
        if (call.failed()) {
            return;
        }
        ListValue source = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (source != null) {
            move(call, from, to, false);
        } else if (!call.mayBlock()) {
            call.out().nil();
        } else {
            waitFor(call, List.of(call.bytes(1)), deadlineMillis, (again, key) -> {
                move(again, from, to, true);
                return true;
            });
        }
    }

    private static void move(Call call, Side from, Side to, boolean afterWait) {
        ListCommands.move(call, from, to);
        if (call.failed()) {
            return;
        }
        if (call.command().name().equals("brpoplpush")) {
            call.propagation().begin(3);
            call.propagation().arg(RPOPLPUSH);
            call.propagation().copyArg(1);
            call.propagation().copyArg(2);
            return;
        }
        call.propagation().begin(5);
        call.propagation().arg(LMOVE);
        call.propagation().copyArg(1);
        call.propagation().copyArg(2);
        // Match Redis's stream byte for byte: LEFT and RIGHT as the client sent them, or in lower case after blocking.
        if (afterWait) {
            call.propagation().arg(from.word());
            call.propagation().arg(to.word());
        } else {
            call.propagation().copyArg(3);
            call.propagation().copyArg(4);
        }
    }

    private static void waitFor(Call call, List<byte[]> keys, long deadlineMillis, BlockedClients.Attempt attempt) {
        call.waitForKeys(
                keys,
                ValueType.LIST,
                deadlineMillis,
                attempt,
                session -> session.replies().nilArray());
    }
}
