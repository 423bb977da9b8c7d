package dev.vedette.store.type.set;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.WorkingMemory;
import dev.vedette.store.state.reply.Replies;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Intersection, union and difference of sets. */
final class SetAlgebra {

    private static final Comparator<@Nullable SetValue> BY_SIZE = Comparator.comparingLong(SetAlgebra::size);

    private SetAlgebra() {}

    private static long size(@Nullable SetValue set) {
        return set == null ? 0 : set.size();
    }

    /** Returns the sets at the key arguments {@code [from, to)}, with null for each missing key. */
    private static @Nullable SetValue[] readSets(Call call, int from, int to) {
        @Nullable SetValue[] sets = new @Nullable SetValue[to - from];
        for (int i = from; i < to && !call.failed(); i++) {
            sets[i - from] = call.read(i, SetValue.class);
        }
        return sets;
    }

    // ------------------------------------------------------------------ intersection

    /** Receives the members of a result. Returns false to stop the iteration. */
    @FunctionalInterface
    private interface MemberVisitor {
        boolean member(SetValue.Members member);
    }

    static void sinter(Call call) {
        @Nullable SetValue[] sets = readSets(call, 1, call.argc());
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        int mark = out.open();
        int[] count = {0};
        intersect(sets, member -> {
            out.bulk(member.array(), 0, member.length());
            count[0]++;
            return true;
        });
        out.closeSet(mark, count[0]);
    }

    static void sinterstore(Call call) {
        @Nullable SetValue[] sets = readSets(call, 2, call.argc());
        if (call.failed()) {
            return;
        }
        SetValue result = SetValue.resultOf(sets);
        intersect(sets, adder(call, result));
        store(call, result, "sinterstore");
    }

    static void sintercard(Call call) {
        count(call, false, SetAlgebra::intersect);
    }

    /** The count is exact also with APPROX. */
    static void sunioncard(Call call) {
        count(call, true, (sets, visitor) -> unite(call, sets, visitor));
    }

    static void sdiffcard(Call call) {
        count(call, false, SetAlgebra::subtract);
    }

    /** Visits each member of any set once. Only those outside the largest set need to be remembered. */
    private static void unite(Call call, @Nullable SetValue[] sets, MemberVisitor visitor) {
        int intsetEntriesMax = call.settings().setMaxIntsetEntries;
        WorkingMemory memory = new WorkingMemory(call);
        Arrays.sort(sets, BY_SIZE.reversed());
        SetValue largest = sets[0];
        SetValue seen = SetValue.resultOf(sets);
        for (int i = 0; largest != null && i < sets.length && sets[i] != null; i++) {
            for (SetValue.Members members = Objects.requireNonNull(sets[i]).members(); members.next(); ) {
                boolean isNew = i == 0
                        || (!largest.contains(members.array(), 0, members.length())
                                && seen.add(members.array(), 0, members.length(), intsetEntriesMax));
                if (isNew && !(memory.fits(seen) && visitor.member(members))) {
                    return;
                }
            }
        }
    }

    /** Visits the members of the first set that are in no other. */
    private static void subtract(@Nullable SetValue[] sets, MemberVisitor visitor) {
        SetValue first = sets[0];
        if (first != null) {
            for (SetValue.Members members = first.members(); members.next(); ) {
                if (!isInOther(sets, members) && !visitor.member(members)) {
                    return;
                }
            }
        }
    }

    /** Runs a command of the form {@code numkeys key... [LIMIT limit]}. */
    private static void count(
            Call call, boolean acceptsApprox, BiConsumer<@Nullable SetValue[], MemberVisitor> operation) {
        long keys = call.integerArg(1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (call.failed()) {
            return;
        }
        if (keys > call.argc() - 2) {
            call.fail("ERR Number of keys can't be greater than number of args");
            return;
        }
        int end = (int) keys + 2;
        long limit = limitOption(call, end, acceptsApprox);
        if (call.failed()) {
            return;
        }
        @Nullable SetValue[] sets = readSets(call, 2, end);
        if (call.failed()) {
            return;
        }
        long[] count = {0};
        operation.accept(sets, member -> ++count[0] != limit);
        if (!call.failed()) {
            call.out().integer(count[0]);
        }
    }

    /** Parses {@code LIMIT count} starting at argument {@code from}. Returns 0 for no limit. */
    private static long limitOption(Call call, int from, boolean acceptsApprox) {
        long limit = 0;
        for (int i = from; i < call.argc() && !call.failed(); i++) {
            if (call.args().is(i, "limit") && i + 1 < call.argc()) {
                limit = call.integerArg(++i, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
            } else if (!(acceptsApprox && call.args().is(i, "approx"))) {
                call.fail(Errors.SYNTAX);
            }
        }
        return limit;
    }

    /** Iterates over the smallest set and visits each member that all other sets contain. Reorders {@code sets}. */
    private static void intersect(@Nullable SetValue[] sets, MemberVisitor visitor) {
        Arrays.sort(sets, BY_SIZE);
        SetValue smallest = sets[0];
        if (smallest == null) {
            return;
        }
        SetValue.Members members = smallest.members();
        while (members.next()) {
            if (isInAll(sets, members) && !visitor.member(members)) {
                return;
            }
        }
    }

    private static boolean isInAll(@Nullable SetValue[] sets, SetValue.Members member) {
        for (int i = 1; i < sets.length; i++) {
            SetValue set = sets[i];
            if (set != sets[0] && (set == null || !set.contains(member.array(), 0, member.length()))) {
                return false;
            }
        }
        return true;
    }

    // ------------------------------------------------------------------ union and difference

    static void sunion(Call call) {
        @Nullable SetValue[] sets = readSets(call, 1, call.argc());
        if (!call.failed()) {
            reply(call, union(call, sets));
        }
    }

    static void sunionstore(Call call) {
        @Nullable SetValue[] sets = readSets(call, 2, call.argc());
        if (!call.failed()) {
            store(call, union(call, sets), "sunionstore");
        }
    }

    static void sdiff(Call call) {
        @Nullable SetValue[] sets = readSets(call, 1, call.argc());
        if (!call.failed()) {
            reply(call, difference(call, sets));
        }
    }

    static void sdiffstore(Call call) {
        @Nullable SetValue[] sets = readSets(call, 2, call.argc());
        if (!call.failed()) {
            store(call, difference(call, sets), "sdiffstore");
        }
    }

    private static SetValue union(Call call, @Nullable SetValue[] sets) {
        SetValue result = SetValue.resultOf(sets);
        MemberVisitor adder = adder(call, result);
        for (SetValue set : sets) {
            visitAll(set, adder);
        }
        return result;
    }

    /** Returns a visitor that adds to the result. When that does not fit in memory, it fails the call and stops. */
    private static MemberVisitor adder(Call call, SetValue result) {
        int intsetEntriesMax = call.settings().setMaxIntsetEntries;
        WorkingMemory memory = new WorkingMemory(call);
        return member -> {
            result.add(member.array(), 0, member.length(), intsetEntriesMax);
            return memory.fits(result);
        };
    }

    private static void visitAll(@Nullable SetValue set, MemberVisitor visitor) {
        if (set != null) {
            SetValue.Members members = set.members();
            while (members.next()) {
                if (!visitor.member(members)) {
                    return;
                }
            }
        }
    }

    private static SetValue difference(Call call, @Nullable SetValue[] sets) {
        SetValue first = sets[0];
        SetValue result = SetValue.resultOf(sets);
        if (first == null) {
            return result;
        }
        long lookups = 0;
        long members = 0;
        for (int i = 0; i < sets.length; i++) {
            if (sets[i] != null) {
                if (i > 0 && sets[i] == first) {
                    return result;
                }
                lookups += first.size();
                members += size(sets[i]);
            }
        }
        // Favor lookups: they are cheaper than inserts, and the first hit ends the search for a member.
        if (lookups / 2 <= members) {
            keepMissing(sets, adder(call, result));
        } else {
            visitAll(first, adder(call, result));
            removeOthers(sets, result);
        }
        return result;
    }

    /** Adds the members of the first set that are in no other. Costs up to one lookup per member and other set. */
    private static void keepMissing(@Nullable SetValue[] sets, MemberVisitor adder) {
        Arrays.sort(sets, 1, sets.length, BY_SIZE.reversed());
        subtract(sets, adder);
    }

    private static boolean isInOther(@Nullable SetValue[] sets, SetValue.Members member) {
        for (int i = 1; i < sets.length; i++) {
            SetValue set = sets[i];
            if (set != null && set.contains(member.array(), 0, member.length())) {
                return true;
            }
        }
        return false;
    }

    /** Removes the members of all sets but the first from {@code result}. Costs one lookup per member of those sets. */
    private static void removeOthers(@Nullable SetValue[] sets, SetValue result) {
        for (int i = 1; i < sets.length && result.size() > 0; i++) {
            SetValue set = sets[i];
            if (set != null) {
                SetValue.Members members = set.members();
                while (members.next()) {
                    result.remove(members.array(), 0, members.length());
                }
            }
        }
    }

    // ------------------------------------------------------------------ the result

    private static void reply(Call call, SetValue result) {
        if (!call.failed()) {
            SetCommands.replyMembers(call.out(), result);
        }
    }

    private static void store(Call call, SetValue result, String event) {
        if (!call.failed()) {
            call.storeOrRemove(1, result, NotifyClass.SET, event);
            call.out().integer(result.size());
        }
    }
}
