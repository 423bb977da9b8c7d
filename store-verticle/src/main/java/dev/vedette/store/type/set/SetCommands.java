package dev.vedette.store.type.set;

import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.INSERT;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.PROBE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.commands.KeySpec.range;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.ScanOptions;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.reply.Replies;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Set commands. Intersection, union and difference are implemented in {@link SetAlgebra}. */
final class SetCommands {

    public static final List<Command> FAMILY = List.of(
            setCommand("sadd", "Adds members to a set, creating the set if needed.")
                    .complexity("O(N) for N elements added.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, INSERT))
                    .runs(SetCommands::sadd),
            setCommand("srem", "Removes members from a set, and deletes the key if none remain.")
                    .complexity("O(N) for N members given.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .runs(SetCommands::srem),
            setCommand("sismember", "Checks whether a set contains a member.")
                    .arity(3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(SetCommands::sismember),
            setCommand("smismember", "Checks which of the given members a set contains.")
                    .since("6.2.0")
                    .complexity("O(N) for N members given.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(SetCommands::smismember),
            setCommand("smembers", "Reads all members of a set.")
                    .complexity("O(N) for a set of N members.")
                    .arity(2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(SetCommands::smembers),
            setCommand("scard", "Counts a set's members.")
                    .arity(2)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(SetCommands::scard),
            setCommand("smove", "Moves a member from one set to another atomically.")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE), at(2, INSERT))
                    .runs(SetCommands::smove),
            setCommand("spop", "Pops random members from a set.")
                    .complexity("O(N) for N members popped.")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .tips("nondeterministic_output")
                    .runs(SetCommands::spop),
            setCommand("srandmember", "Returns random members of a set without removing them.")
                    .complexity("O(N) for N members requested.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(SetCommands::srandmember),
            setCommand("sinter", "Computes the intersection of sets.")
                    .complexity("O(N*M) for M sets, the smallest of which has N members.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(range(1, -1, 1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(SetAlgebra::sinter),
            setCommand("sintercard", "Counts the members in the intersection of sets, up to an optional limit.")
                    .since("7.0.0")
                    .complexity("O(N*M) for M sets, the smallest of which has N members.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SetAlgebra::sintercard),
            setCommand("sunioncard", "Counts the members in the union of sets, up to an optional limit.")
                    .since("8.10.0")
                    .complexity("O(N) for N members of all sets.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SetAlgebra::sunioncard),
            setCommand("sdiffcard", "Counts the members in the difference of sets, up to an optional limit.")
                    .since("8.10.0")
                    .complexity("O(N) for N members of all sets.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SetAlgebra::sdiffcard),
            setCommand("sinterstore", "Computes the intersection of sets and stores it at a key.")
                    .complexity("O(N*M) for M sets, the smallest of which has N members.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, UPDATE), range(2, -1, 1, READ))
                    .runs(SetAlgebra::sinterstore),
            setCommand("sunion", "Computes the union of sets.")
                    .complexity("O(N) for N members in all sets.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(range(1, -1, 1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(SetAlgebra::sunion),
            setCommand("sunionstore", "Computes the union of sets and stores it at a key.")
                    .complexity("O(N) for N members in all sets.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, OVERWRITE), range(2, -1, 1, READ))
                    .runs(SetAlgebra::sunionstore),
            setCommand("sdiff", "Returns the members of the first set that are in none of the others.")
                    .complexity("O(N) for N members in all sets.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(range(1, -1, 1, READ))
                    .tips("nondeterministic_output_order")
                    .runs(SetAlgebra::sdiff),
            setCommand("sdiffstore", "Stores the members of the first set that are in none of the others.")
                    .complexity("O(N) for N members in all sets.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, OVERWRITE), range(2, -1, 1, READ))
                    .runs(SetAlgebra::sdiffstore),
            setCommand("sscan", "Iterates over a set's members with a cursor.")
                    .since("2.8.0")
                    .complexity("O(1) per call, O(N) for a full iteration over N members.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(SetCommands::sscan));

    /** SPOP is propagated in batches of this size, as in Redis. */
    private static final int MEMBERS_PER_SREM = 1024;

    private static final byte[] SREM = "SREM".getBytes(StandardCharsets.US_ASCII);

    /**
     * As in Redis, SPOP chooses the encoding again if it removes at least this many times as many members as remain.
     */
    private static final int REBUILD_FACTOR = 5;

    /**
     * SRANDMEMBER samples individual members if the set is at least this many times the count. Otherwise it scans the
     * set.
     */
    private static final int DRAW_FACTOR = 3;

    private SetCommands() {}

    private static Command setCommand(String name, String summary) {
        return command(name, summary).group("set").acl(AclCategory.SET);
    }

    // ------------------------------------------------------------------ members

    private static void sadd(Call call) {
        SetValue set = call.write(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        if (set == null) {
            set = SetValue.forMember(args.array(2), args.offset(2), args.length(2));
            call.put(1, set);
        }
        int intsetEntriesMax = call.settings().setMaxIntsetEntries;
        set.expect(args, call.keyspace());
        int added = 0;
        for (int i = 2; i < args.count(); i++) {
            if (set.add(args.array(i), args.offset(i), args.length(i), intsetEntriesMax)) {
                added++;
            }
        }
        if (added > 0) {
            call.modified(1, NotifyClass.SET, "sadd");
            call.addChanges(added - 1);
        }
        call.out().integer(added);
    }

    private static void srem(Call call) {
        SetValue set = call.write(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        int removed = 0;
        if (set != null) {
            Args args = call.args();
            for (int i = 2; i < args.count() && set.size() > 0; i++) {
                if (set.remove(args.array(i), args.offset(i), args.length(i))) {
                    removed++;
                }
            }
            if (removed > 0) {
                call.modified(1, NotifyClass.SET, "srem");
                call.addChanges(removed - 1);
                call.removeIfEmpty(1, set);
            }
        }
        call.out().integer(removed);
    }

    private static void sismember(Call call) {
        SetValue set = call.read(1, SetValue.class);
        if (!call.failed()) {
            call.out().integer(set != null && contains(set, call.args(), 2) ? 1 : 0);
        }
    }

    private static void smismember(Call call) {
        SetValue set = call.read(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        call.out().array(args.count() - 2);
        for (int i = 2; i < args.count(); i++) {
            call.out().integer(set != null && contains(set, args, i) ? 1 : 0);
        }
    }

    private static boolean contains(SetValue set, Args args, int i) {
        return set.contains(args.array(i), args.offset(i), args.length(i));
    }

    private static void smembers(Call call) {
        SetValue set = call.read(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null) {
            call.out().set(0);
        } else {
            replyMembers(call.out(), set);
        }
    }

    /** Replies with all members as a RESP set. */
    static void replyMembers(Replies out, SetValue set) {
        out.set((int) set.size());
        writeMembers(out, set);
    }

    private static void writeMembers(Replies out, SetValue set) {
        SetValue.Members members = set.members();
        while (members.next()) {
            members.member().writeTo(out);
        }
    }

    private static void scard(Call call) {
        SetValue set = call.read(1, SetValue.class);
        if (!call.failed()) {
            call.out().integer(set == null ? 0 : set.size());
        }
    }

    private static void smove(Call call) {
        Object from = call.lookupForWrite(1);
        Object to = call.lookupForWrite(2);
        if (from == null) {
            call.out().integer(0);
            return;
        }
        SetValue source = call.ofType(from, SetValue.class);
        if (source == null) {
            return;
        }
        SetValue destination = call.ofType(to, SetValue.class);
        if (call.failed()) {
            return;
        }
        Args args = call.args();
        if (source == destination) {
            call.out().integer(contains(source, args, 3) ? 1 : 0);
            return;
        }
        if (!source.remove(args.array(3), args.offset(3), args.length(3))) {
            call.out().integer(0);
            return;
        }
        call.modified(1, NotifyClass.SET, "srem");
        call.removeIfEmpty(1, source);
        if (destination == null) {
            destination = SetValue.forMember(args.array(3), args.offset(3), args.length(3));
            call.put(2, destination);
        }
        if (destination.add(args.array(3), args.offset(3), args.length(3), call.settings().setMaxIntsetEntries)) {
            call.modified(2, NotifyClass.SET, "sadd");
        }
        call.out().integer(1);
    }

    // ------------------------------------------------------------------ random members

    private static void spop(Call call) {
        if (call.argc() > 3) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (call.argc() == 3) {
            spopCount(call);
            return;
        }
        SetValue set = call.write(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null) {
            call.out().nil();
            return;
        }
        byte[] member = set.removeRandom();
        call.modified(1, NotifyClass.SET, "spop");
        call.propagation().begin(3, SREM, 1);
        call.propagation().arg(member);
        call.out().bulk(member);
        call.removeIfEmpty(1, set);
    }

    private static void spopCount(Call call) {
        long count = call.integerArg(2, 0, Long.MAX_VALUE, Errors.MUST_BE_POSITIVE);
        if (call.failed()) {
            return;
        }
        SetValue set = call.write(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null || count == 0) {
            call.out().set(0);
            return;
        }
        long size = set.size();
        call.modified(1, NotifyClass.SET, "spop");
        call.addChanges(Math.min(count, size) - 1);
        if (count >= size) {
            popAll(call, set);
        } else {
            popSome(call, set, (int) count);
        }
    }

    private static void popAll(Call call, SetValue set) {
        byte[] key = call.bytes(1);
        replyMembers(call.out(), set);
        call.db().remove(key, 0, key.length);
        call.notifyOnly(1, NotifyClass.GENERIC, "del");
        call.propagation().deletion(call.settings().lazyfreeLazyServerDel);
    }

    private static void popSome(Call call, SetValue set, int count) {
        long remaining = set.size() - count;
        call.out().set(count);
        for (int i = 0; i < count; i++) {
            byte[] member = set.removeRandom();
            call.out().bulk(member);
            if (i % MEMBERS_PER_SREM == 0) {
                call.propagation().begin(2 + Math.min(MEMBERS_PER_SREM, count - i), SREM, 1);
            }
            call.propagation().arg(member);
        }
        if (remaining * REBUILD_FACTOR <= count) {
            set.rebuild(call.settings().setMaxIntsetEntries);
        }
    }

    private static void srandmember(Call call) {
        if (call.argc() > 3) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (call.argc() == 3) {
            srandmemberCount(call);
            return;
        }
        SetValue set = call.read(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null) {
            call.out().nil();
        } else {
            call.out().bulk(set.random());
        }
    }

    private static void srandmemberCount(Call call) {
        long count = call.randomCountArg(2);
        if (call.failed()) {
            return;
        }
        SetValue set = call.read(1, SetValue.class);
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        if (set == null || count == 0) {
            out.array(0);
        } else if (count < 0) {
            out.array(-count);
            for (long i = count; i < 0 && !out.isMuted(); i++) {
                out.bulk(set.random());
            }
        } else if (count >= set.size()) {
            out.array(set.size());
            writeMembers(out, set);
        } else {
            out.array(count);
            writeDistinct(call, set, (int) count);
        }
    }

    /** Writes {@code count} distinct members, chosen uniformly. {@code count} must be less than the set's size. */
    private static void writeDistinct(Call call, SetValue set, int count) {
        Replies out = call.out();
        if ((long) count * DRAW_FACTOR > set.size()
                || !WorkingMemory.isAvailable(call, set.memoryBytes() / set.size() * count)) {
            writeInOnePass(out, set, count);
            return;
        }
        SetValue drawn = SetValue.resultOf(set);
        while (drawn.size() < count) {
            byte[] member = set.random();
            if (drawn.add(member, 0, member.length, 0)) {
                out.bulk(member);
            }
        }
    }

    private static void writeInOnePass(Replies out, SetValue set, int count) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        SetValue.Members members = set.members();
        int wanted = count;
        for (int left = (int) set.size(); wanted > 0 && members.next(); left--) {
            // Selection sampling: pick this member with probability wanted / left.
            if (random.nextInt(left) < wanted) {
                members.member().writeTo(out);
                wanted--;
            }
        }
    }

    // ------------------------------------------------------------------ SSCAN

    private static void sscan(Call call) {
        ScanOptions.scanValue(call, SetValue.class, ScanOptions.Target.SET, (set, cursor, options) -> {
            // As in Redis, one call returns all of a small set.
            long count = isListpack(set, call.settings()) ? Integer.MAX_VALUE : options.count();
            return set.scan(cursor, count, (array, offset, length) -> {
                if (options.matches(array, offset, length)) {
                    call.out().bulk(array, offset, length);
                    options.addReply();
                }
            });
        });
    }

    /** Returns whether Redis would store the set as a listpack. A small set has no encoding of its own here. */
    static boolean isListpack(SetValue set, Settings settings) {
        if (set.size() > settings.setMaxListpackEntries || set.encoding().equals("intset")) {
            return false;
        }
        for (SetValue.Members at = set.members(); at.next(); ) {
            if (at.length() > settings.setMaxListpackValue) {
                return false;
            }
        }
        return true;
    }
}
