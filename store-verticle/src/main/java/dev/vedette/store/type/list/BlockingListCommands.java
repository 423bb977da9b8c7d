package dev.vedette.store.type.list;

import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.commands.KeySpec.range;

import dev.vedette.commands.CommandFlag;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.MultiPop;
import java.nio.charset.StandardCharsets;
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
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.BLOCKING_POP)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> popOrWait(call, Side.LEFT)),
            ListCommands.list("brpop", "Pops the tail of the first non-empty list, blocking until there is one.")
                    .since("2.0.0")
                    .complexity("O(N) for N keys.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.BLOCKING_POP)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> popOrWait(call, Side.RIGHT)),
            ListCommands.list(
                            "blmove", "Moves an element from one list to another, blocking while the source is empty.")
                    .since("6.2.0")
                    .arity(6)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.BLOCKING)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(BlockingListCommands::blmove),
            ListCommands.list(
                            "blmovem",
                            "Moves several elements from one list to another, blocking while the source has too few.")
                    .since("8.10.0")
                    .complexity("O(N) for N elements moved.")
                    .arity(-6)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.BLOCKING)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(call -> BatchMove.run(call, true)),
            ListCommands.list(
                            "brpoplpush",
                            "Moves the tail of one list to the head of another, blocking while the source is empty.")
                    .since("2.2.0")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.BLOCKING)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(call -> moveOrWait(call, Side.RIGHT, Side.LEFT, 3)),
            ListCommands.list("blmpop", "Pops elements from the first non-empty list, blocking until there is one.")
                    .since("7.0.0")
                    .complexity("O(N+M) for N keys and M elements popped.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS, CommandFlag.BLOCKING_POP)
                    .keys(counted(2, ACCESS_DELETE))
                    .runs(BlockingListCommands::blmpop));

    private BlockingListCommands() {}

    // ------------------------------------------------------------------ pops

    private static void popOrWait(Call call, Side side) {
        int timeoutArg = call.argc() - 1;
        new MultiPop(1, timeoutArg, side == Side.RIGHT, 0)
                .popOrWait(call, timeoutArg, ValueType.LIST, ListCommands::popWithKey);
    }

    private static void blmpop(Call call) {
        MultiPop request = MultiPop.parse(call, 2, "left", "right");
        if (request != null) {
            request.popOrWait(call, 1, ValueType.LIST, ListCommands::popWithKey);
        }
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
            call.waitForKeys(
                    List.of(call.bytes(1)),
                    ValueType.LIST,
                    deadlineMillis,
                    (again, key) -> {
                        move(again, from, to, true);
                        return true;
                    },
                    session -> session.replies().nilArray());
        }
    }

    private static void move(Call call, Side from, Side to, boolean afterWait) {
        ListCommands.move(call, from, to);
        if (call.failed()) {
            return;
        }
        if (call.command().name().equals("brpoplpush")) {
            call.propagation().begin(3, RPOPLPUSH, 1);
            call.propagation().copyArg(2);
            return;
        }
        call.propagation().begin(5, LMOVE, 1);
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
}
