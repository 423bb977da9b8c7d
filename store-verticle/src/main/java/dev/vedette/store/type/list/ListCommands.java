package dev.vedette.store.type.list;

import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.MultiPop;
import dev.vedette.store.state.reply.Replies;
import java.util.List;

/** Non-blocking list commands. */
final class ListCommands {

    private static final String EACH_ELEMENT_ADDED = "O(N) for N elements added.";

    public static final List<Command> FAMILY = List.of(
            list("lpush", "Adds elements at the head of a list, creating the list if needed.")
                    .complexity(EACH_ELEMENT_ADDED)
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(call -> push(call, Side.LEFT, false)),
            list("rpush", "Adds elements at the tail of a list, creating the list if needed.")
                    .complexity(EACH_ELEMENT_ADDED)
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(call -> push(call, Side.RIGHT, false)),
            list("lpushx", "Adds elements at the head of an existing list.")
                    .since("2.2.0")
                    .complexity(EACH_ELEMENT_ADDED)
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(call -> push(call, Side.LEFT, true)),
            list("rpushx", "Adds elements at the tail of an existing list.")
                    .since("2.2.0")
                    .complexity(EACH_ELEMENT_ADDED)
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(call -> push(call, Side.RIGHT, true)),
            list("lpop", "Pops elements from the head of a list.")
                    .complexity("O(N) for N elements popped.")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(call -> pop(call, Side.LEFT)),
            list("rpop", "Pops elements from the tail of a list.")
                    .complexity("O(N) for N elements popped.")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(call -> pop(call, Side.RIGHT)),
            list("llen", "Counts a list's elements.")
                    .arity(2)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(ListCommands::llen),
            list("lindex", "Reads the list element at an index; negative indexes count from the tail.")
                    .complexity("O(N) for N elements between the index and the nearer end.")
                    .arity(3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(ListCommands::lindex),
            list("linsert", "Inserts an element before or after the first occurrence of a pivot.")
                    .since("2.2.0")
                    .complexity("O(N) for N elements before the pivot.")
                    .arity(5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, INSERT))
                    .runs(ListCommands::linsert),
            list("lset", "Replaces the list element at an index.")
                    .complexity("O(N) for N elements between the index and the nearer end.")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, UPDATE))
                    .runs(ListCommands::lset),
            list("lrange", "Reads the list elements between two indexes, inclusive.")
                    .complexity("O(S+N) for N elements returned, starting S elements from the nearer end.")
                    .arity(4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(ListCommands::lrange),
            list("ltrim", "Trims a list to the elements between two indexes, inclusive.")
                    .complexity("O(N) for N elements removed.")
                    .arity(4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .runs(ListCommands::ltrim),
            list("lrem", "Removes occurrences of an element from a list.")
                    .complexity("O(N) for a list of N elements.")
                    .arity(4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .runs(ListCommands::lrem),
            list("lpos", "Finds the indexes at which an element occurs in a list.")
                    .since("6.0.6")
                    .complexity("O(N) for N elements compared; MAXLEN limits N.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(ListCommands::lpos),
            list("lmovem", "Moves several elements from one list to another.")
                    .since("8.10.0")
                    .complexity("O(N) for N elements moved.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(call -> BatchMove.run(call, false)),
            list("lmove", "Moves an element from either end of one list to either end of another, and returns it.")
                    .since("6.2.0")
                    .arity(5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(ListCommands::lmove),
            list("rpoplpush", "Moves the tail of one list to the head of another, and returns it.")
                    .since("1.2.0")
                    .arity(3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(call -> move(call, Side.RIGHT, Side.LEFT)),
            list("lmpop", "Pops elements from the first non-empty list.")
                    .since("7.0.0")
                    .complexity("O(N+M) for N keys and M elements popped.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, ACCESS_DELETE))
                    .runs(ListCommands::lmpop));

    private ListCommands() {}

    static Command list(String name, String summary) {
        return command(name, summary).group("list").acl(AclCategory.LIST);
    }

    // ------------------------------------------------------------------ push and pop

    private static void push(Call call, Side side, boolean onlyExisting) {
        ListValue existing = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (existing == null && onlyExisting) {
            call.out().integer(0);
            return;
        }
        ListValue list = existing == null ? newList(call) : existing;
        Args args = call.args();
        list.expect(args, call.keyspace());
        int end = args.count();
        for (int i = 2; i < end; i++) {
            side.push(list, args.array(i), args.offset(i), args.length(i));
        }
        if (existing == null) {
            call.put(1, list);
        }
        call.out().integer(list.size());
        call.addChanges(end - 3L);
        call.modified(1, NotifyClass.LIST, side.pushEvent);
        call.wake(1); // BLMOVEM may wait for a list that exists
    }

    static ListValue newList(Call call) {
        return new ListValue(call.settings().listMaxListpackSize);
    }

    private static void pop(Call call, Side side) {
        if (call.argc() > 3) {
            call.fail(Errors.arity(call.command().fullName()));
            return;
        }
        boolean counted = call.argc() == 3;
        long count = counted ? call.integerArg(2, 0, Long.MAX_VALUE, Errors.MUST_BE_POSITIVE) : 1;
        if (call.failed()) {
            return;
        }
        ListValue list = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list == null) {
            if (counted) {
                call.out().nilArray();
            } else {
                call.out().nil();
            }
        } else if (count == 0) {
            call.out().array(0);
        } else {
            if (counted) {
                replyPopped(call.out(), list, side, count);
            } else {
                replyEnd(call.out(), list, side);
            }
            removePopped(call, 1, list, side, count);
        }
    }

    /** Replies with the element at the given end of the list. */
    static void replyEnd(Replies out, ListValue list, Side side) {
        out.bulk(list.blob(side), list.offset(side), list.length(side));
    }

    /** Replies with up to {@code count} elements in pop order, without removing them. */
    private static void replyPopped(Replies out, ListValue list, Side side, long count) {
        int taken = (int) Math.min(count, list.size());
        out.array(taken);
        ListValue.Cursor cursor = side.from(list);
        for (int i = 0; i < taken && cursor.next(); i++) {
            cursor.writeTo(out);
        }
    }

    /** Removes up to {@code count} elements from the given end, and deletes the key if the list becomes empty. */
    static void removePopped(Call call, int arg, ListValue list, Side side, long count) {
        long taken = Math.min(count, list.size());
        side.remove(list, taken);
        call.addChanges(taken - 1);
        call.modified(arg, NotifyClass.LIST, side.popEvent);
        call.removeIfEmpty(arg, list);
    }

    // ------------------------------------------------------------------ several keys

    private static void lmpop(Call call) {
        MultiPop request = MultiPop.parse(call, 1, "left", "right");
        if (request != null) {
            request.popOrNil(call, ListCommands::popWithKey);
        }
    }

    /** Pops from one key, and replies with the key and the elements; see {@link MultiPop.Attempt}. */
    static boolean popWithKey(Call call, int arg, MultiPop request) {
        ListValue list = call.write(arg, ListValue.class);
        if (list == null) {
            return false;
        }
        Args args = call.args();
        Side side = request.high() ? Side.RIGHT : Side.LEFT;
        boolean counted = request.count() > 0;
        long taken = counted ? Math.min(request.count(), list.size()) : 1;
        Replies out = call.out();
        out.array(2);
        out.bulk(args.array(arg), args.offset(arg), args.length(arg));
        if (counted) {
            replyPopped(out, list, side, taken);
        } else {
            replyEnd(out, list, side);
        }
        call.propagation().begin(counted ? 3 : 2, side.popCommand(), arg);
        if (counted) {
            call.propagation().integer(taken);
        }
        removePopped(call, arg, list, side, taken);
        return true;
    }

    // ------------------------------------------------------------------ reading

    private static void llen(Call call) {
        ListValue list = call.read(1, ListValue.class);
        if (!call.failed()) {
            call.out().integer(list == null ? 0 : list.size());
        }
    }

    private static void lindex(Call call) {
        ListValue list = call.read(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list == null) {
            call.out().nil();
            return;
        }
        long index = fromHead(call.integerArg(2), list.size());
        if (call.failed()) {
            return;
        }
        if (index < 0 || index >= list.size()) {
            call.out().nil();
            return;
        }
        list.read(index, 1, new ReplyElements(call.out()));
    }

    /** Writes each element as a bulk string. */
    private record ReplyElements(Replies out) implements ElementSink<RuntimeException> {
        @Override
        public void element(byte[] array, int offset, int length) {
            out.bulk(array, offset, length);
        }

        @Override
        public void element(Blob blob, int at, int length) {
            out.bulk(blob, at, length);
        }
    }

    /** Converts a negative index (-1 is the last element) to an index from the head. */
    private static long fromHead(long index, long size) {
        return index < 0 ? size + index : index;
    }

    private static void lrange(Call call) {
        long first = call.integerArg(2);
        long last = call.failed() ? 0 : call.integerArg(3);
        if (call.failed()) {
            return;
        }
        ListValue list = call.read(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        long size = list == null ? 0 : list.size();
        long from = Math.max(0, fromHead(first, size));
        long to = Math.min(size - 1, fromHead(last, size));
        Replies out = call.out();
        if (list == null || from > to) {
            out.array(0);
            return;
        }
        int count = (int) (to - from + 1);
        out.array(count);
        list.read(from, count, new ReplyElements(out));
    }

    private static void lpos(Call call) {
        Args args = call.args();
        long rank = 1;
        long count = -1;
        long maxLen = 0;
        for (int i = 3; i < args.count(); i++) {
            boolean more = i + 1 < args.count();
            if (more && args.is(i, "rank")) {
                rank = call.randomCountArg(++i);
                if (!call.failed() && rank == 0) {
                    call.fail(
                            "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use"
                                    + " negative to start from the end of the list");
                }
            } else if (more && args.is(i, "count")) {
                count = call.integerArg(++i, 0, Long.MAX_VALUE, "ERR COUNT can't be negative");
            } else if (more && args.is(i, "maxlen")) {
                maxLen = call.integerArg(++i, 0, Long.MAX_VALUE, "ERR MAXLEN can't be negative");
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return;
            }
        }
        ListValue list = call.read(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        int mark = count < 0 ? 0 : out.open();
        int found = list == null ? 0 : writePositions(call, list, rank, count, maxLen == 0 ? Long.MAX_VALUE : maxLen);
        if (count >= 0) {
            out.closeArray(mark, found);
        } else if (found == 0) {
            out.nil();
        }
    }

    /**
     * Writes the indexes of matching elements, counted from the head, and returns their number.
     *
     * @param rank the first match to return, counted from 1; a negative rank searches from the tail
     * @param count maximum number of matches: 0 for all, -1 for one
     * @param maxLen maximum number of elements to compare
     */
    private static int writePositions(Call call, ListValue list, long rank, long count, long maxLen) {
        Args args = call.args();
        byte[] array = args.array(2);
        int offset = args.offset(2);
        int length = args.length(2);
        boolean backward = rank < 0;
        long size = list.size();
        // Long.MIN_VALUE cannot be negated. Redis skips no match for that rank.
        long left = rank == Long.MIN_VALUE ? 0 : Math.abs(rank) - 1;
        long wanted = count == 0 ? Long.MAX_VALUE : Math.abs(count);
        int found = 0;
        ListValue.Cursor cursor = (backward ? Side.RIGHT : Side.LEFT).from(list);
        for (long i = 0; i < maxLen && found < wanted && cursor.next(); i++) {
            if (cursor.same(array, offset, length) && left-- <= 0) {
                call.out().integer(backward ? size - 1 - i : i);
                found++;
            }
        }
        return found;
    }

    // ------------------------------------------------------------------ insert, replace and remove

    private static void linsert(Call call) {
        Args args = call.args();
        boolean before = args.is(2, "before");
        if (!before && !args.is(2, "after")) {
            call.fail(Errors.SYNTAX);
            return;
        }
        ListValue list = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list == null) {
            call.out().integer(0);
        } else if (list.insert(
                before, args.array(3), args.offset(3), args.length(3), args.array(4), args.offset(4), args.length(4))) {
            call.modified(1, NotifyClass.LIST, "linsert");
            call.wake(1);
            call.out().integer(list.size());
        } else {
            call.out().integer(-1);
        }
    }

    private static void lset(Call call) {
        ListValue list = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list == null) {
            call.fail(Errors.NO_SUCH_KEY);
            return;
        }
        long index = fromHead(call.integerArg(2), list.size());
        if (call.failed()) {
            return;
        }
        if (index < 0 || index >= list.size()) {
            call.fail(Errors.INDEX_OUT_OF_RANGE);
            return;
        }
        Args args = call.args();
        list.set(index, args.array(3), args.offset(3), args.length(3));
        call.out().ok();
        call.modified(1, NotifyClass.LIST, "lset");
    }

    private static void ltrim(Call call) {
        long first = call.integerArg(2);
        long last = call.failed() ? 0 : call.integerArg(3);
        if (call.failed()) {
            return;
        }
        ListValue list = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list != null) {
            long size = list.size();
            long from = Math.max(0, fromHead(first, size));
            long to = Math.min(size - 1, fromHead(last, size));
            long atHead = from > to ? size : from;
            long atTail = from > to ? 0 : size - 1 - to;
            list.removeFirst(atHead);
            list.removeLast(atTail);
            // The keyspace event fires even if nothing was removed, but the command is propagated only if something
            // was.
            call.addChanges(atHead + atTail - 1);
            call.modified(1, NotifyClass.LIST, "ltrim");
            call.removeIfEmpty(1, list);
        }
        call.out().ok();
    }

    private static void lrem(Call call) {
        long count = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        ListValue list = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (list == null) {
            call.out().integer(0);
            return;
        }
        Args args = call.args();
        if (count == Long.MIN_VALUE) {
            // Redis 8 and Valkey reject this count.
            call.propagation().replaceArg(2, Long.toString(-Long.MAX_VALUE));
        }
        long max = count == 0 || count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
        long removed = list.removeEqual(args.array(3), args.offset(3), args.length(3), max, count < 0);
        if (removed > 0) {
            call.addChanges(removed - 1);
            call.modified(1, NotifyClass.LIST, "lrem");
            call.removeIfEmpty(1, list);
        }
        call.out().integer(removed);
    }

    // ------------------------------------------------------------------ moves

    private static void lmove(Call call) {
        Side from = Side.of(call, 3);
        if (call.failed()) {
            return;
        }
        Side to = Side.of(call, 4);
        if (call.failed()) {
            return;
        }
        move(call, from, to);
    }

    /**
     * Moves one element from the list at argument 1 to the list at argument 2. Replies with the element, or nil if the
     * source is missing.
     */
    static void move(Call call, Side from, Side to) {
        ListValue source = call.write(1, ListValue.class);
        if (call.failed()) {
            return;
        }
        if (source == null) {
            call.out().nil();
            return;
        }
        ListValue destination = call.write(2, ListValue.class);
        if (call.failed()) {
            return;
        }
        replyEnd(call.out(), source, from);
        ListValue target = destination == null ? newList(call) : destination;
        if (source.length(from) > ListValue.PACKED_BYTES_MAX) {
            call.keyspace().attach(target);
        }
        source.move(from, target, to);
        if (destination == null) {
            call.put(2, target);
        }
        call.addChanges(-1);
        call.modified(2, NotifyClass.LIST, to.pushEvent);
        call.wake(2);
        call.modified(1, NotifyClass.LIST, from.popEvent);
        call.removeIfEmpty(1, source);
    }
}
