package dev.vedette.store.type.sortedset;

import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.store.type.sortedset.SortedSetCommands.zset;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/** Union, intersection and difference of sorted sets. */
final class SortedSetAlgebraCommands {

    public static final List<Command> FAMILY = List.of(
            zset("zunion", "Computes the union of sorted sets, aggregating the scores.")
                    .since("6.2.0")
                    .complexity("O(N+M*log(M)) for N members in all sets and M in the result.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SortedSetAlgebraCommands::zunion),
            zset("zunionstore", "Computes the union of sorted sets and stores it at a key.")
                    .since("2.0.0")
                    .complexity("O(N+M*log(M)) for N members in all sets and M in the result.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.MOVABLEKEYS)
                    .keys(at(1, OVERWRITE), counted(2, READ))
                    .runs(SortedSetAlgebraCommands::zunionstore),
            zset("zinter", "Computes the intersection of sorted sets, aggregating the scores.")
                    .since("6.2.0")
                    .complexity(
                            "O(N*K+M*log(M)) for K sets, the smallest of which has N members, and M members in the result.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SortedSetAlgebraCommands::zinter),
            zset("zinterstore", "Computes the intersection of sorted sets and stores it at a key.")
                    .since("2.0.0")
                    .complexity(
                            "O(N*K+M*log(M)) for K sets, the smallest of which has N members, and M members in the result.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.MOVABLEKEYS)
                    .keys(at(1, OVERWRITE), counted(2, READ))
                    .runs(SortedSetAlgebraCommands::zinterstore),
            zset("zintercard", "Counts the members in the intersection of sorted sets, up to an optional limit.")
                    .since("7.0.0")
                    .complexity("O(N*K) for K sets, the smallest of which has N members.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SortedSetAlgebraCommands::zintercard),
            zset("zdiff", "Returns the members of the first sorted set that are in none of the others.")
                    .since("6.2.0")
                    .complexity("O(N+M*log(M)) for N members in all sets and M in the result.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, READ))
                    .runs(SortedSetAlgebraCommands::zdiff),
            zset("zdiffstore", "Stores the members of the first sorted set that are in none of the others.")
                    .since("6.2.0")
                    .complexity("O(N+M*log(M)) for N members in all sets and M in the result.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.MOVABLEKEYS)
                    .keys(at(1, OVERWRITE), counted(2, READ))
                    .runs(SortedSetAlgebraCommands::zdiffstore));

    // Comparator.comparingInt would generate a class at startup.
    private static final Comparator<ScoreSource> BY_SIZE = (one, other) -> Integer.compare(one.size(), other.size());

    private SortedSetAlgebraCommands() {}

    // ------------------------------------------------------------------ arguments

    /** The AGGREGATE option: how a member's scores from several sets are combined. */
    private enum Aggregate {
        SUM,
        MIN,
        MAX,
        /** Sums the weights of the sets that hold the member, ignoring its scores. */
        COUNT;

        /** Returns the contribution of one set for a member with this score. */
        double weighted(ScoreSource source, double score) {
            return this == COUNT ? source.weight : source.weight * score;
        }

        double of(double score, double other) {
            return switch (this) {
                // As in Redis, +inf plus -inf is 0.
                case SUM, COUNT -> numberOrZero(score + other);
                case MIN -> other < score ? other : score;
                case MAX -> other > score ? other : score;
            };
        }

        static @Nullable Aggregate arg(Args args, int arg) {
            if (args.is(arg, "sum")) {
                return SUM;
            } else if (args.is(arg, "min")) {
                return MIN;
            } else if (args.is(arg, "count")) {
                return COUNT;
            }
            return args.is(arg, "max") ? MAX : null;
        }
    }

    /** The options that each command accepts. */
    private enum Options {
        /** ZUNION, ZINTER. */
        WEIGHTS_AND_SCORES(true, true, false),
        /** ZUNIONSTORE, ZINTERSTORE. */
        WEIGHTS(true, false, false),
        /** ZDIFF. */
        SCORES(false, true, false),
        /** ZINTERCARD. */
        LIMIT(false, false, true),
        /** ZDIFFSTORE. */
        NONE(false, false, false);

        final boolean weights;
        final boolean scores;
        final boolean limit;

        Options(boolean weights, boolean scores, boolean limit) {
            this.weights = weights;
            this.scores = scores;
            this.limit = limit;
        }
    }

    /** The parsed source sets and options. */
    private static final class Operands {
        private ScoreSource[] sources = {};
        private Aggregate aggregate = Aggregate.SUM;
        private boolean withScores;
        private long limit;

        /** Parses the arguments starting at {@code numkeys}. Replies with an error if they are invalid. */
        Operands(Call call, int numkeysArg, Options allowed) {
            long numkeys = call.integerArg(numkeysArg);
            if (call.failed()) {
                return;
            }
            if (numkeys < 1) {
                call.fail("ERR at least 1 input key is needed for '"
                        + call.command().fullName() + "' command");
                return;
            }
            if (numkeys > call.argc() - numkeysArg - 1) {
                call.fail(Errors.SYNTAX);
                return;
            }
            sources = new ScoreSource[(int) numkeys];
            for (int i = 0; i < sources.length && !call.failed(); i++) {
                sources[i] = ScoreSource.arg(call, numkeysArg + 1 + i);
            }
            int arg = numkeysArg + 1 + sources.length;
            while (arg < call.argc() && !call.failed()) {
                arg += readOption(call, arg, allowed);
            }
        }

        /** Parses the option at {@code arg} and returns the number of arguments consumed. */
        private int readOption(Call call, int arg, Options allowed) {
            Args args = call.args();
            int left = args.count() - arg;
            if (allowed.weights && left > sources.length && args.is(arg, "weights")) {
                for (int i = 0; i < sources.length && !call.failed(); i++) {
                    sources[i].weight = call.doubleArg(arg + 1 + i, "ERR weight value is not a float");
                }
                return 1 + sources.length;
            } else if (allowed.weights && left >= 2 && args.is(arg, "aggregate")) {
                Aggregate named = Aggregate.arg(args, arg + 1);
                if (named == null) {
                    call.fail(Errors.SYNTAX);
                } else {
                    aggregate = named;
                }
                return 2;
            } else if (allowed.scores && args.is(arg, "withscores")) {
                withScores = true;
                return 1;
            } else if (allowed.limit && left >= 2 && args.is(arg, "limit")) {
                limit = call.integerArg(arg + 1, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
                return 2;
            }
            call.fail(Errors.SYNTAX);
            return 1;
        }
    }

    // ------------------------------------------------------------------ union

    private static void zunion(Call call) {
        Operands operands = new Operands(call, 1, Options.WEIGHTS_AND_SCORES);
        if (!call.failed()) {
            reply(call, operands, union(call, operands));
        }
    }

    private static void zunionstore(Call call) {
        Operands operands = new Operands(call, 2, Options.WEIGHTS);
        if (!call.failed()) {
            store(call, operands, union(call, operands), "zunionstore");
        }
    }

    private static ScoredMembers union(Call call, Operands operands) {
        ScoreSource[] sources = operands.sources;
        // This order is also the order of summation, which affects rounding.
        Arrays.sort(sources, BY_SIZE);
        ScoredMembers result = new ScoredMembers(call, sources[sources.length - 1].size());
        DoubleBinaryOperator combiner = operands.aggregate::of;
        for (ScoreSource source : sources) {
            ScoreSource.Cursor cursor = source.new Cursor();
            while (cursor.next()) {
                double score = numberOrZero(operands.aggregate.weighted(source, cursor.score()));
                result.merge(cursor.array(), cursor.length(), score, combiner);
            }
        }
        return result;
    }

    private static double numberOrZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }

    // ------------------------------------------------------------------ intersection

    private static void zinter(Call call) {
        Operands operands = new Operands(call, 1, Options.WEIGHTS_AND_SCORES);
        if (!call.failed()) {
            reply(call, operands, intersection(call, operands));
        }
    }

    private static void zinterstore(Call call) {
        Operands operands = new Operands(call, 2, Options.WEIGHTS);
        if (!call.failed()) {
            store(call, operands, intersection(call, operands), "zinterstore");
        }
    }

    private static void zintercard(Call call) {
        Operands operands = new Operands(call, 1, Options.LIMIT);
        if (call.failed()) {
            return;
        }
        ScoreSource[] sources = operands.sources;
        Arrays.sort(sources, BY_SIZE);
        ScoreSource.Cursor cursor = sources[0].new Cursor();
        long count = 0;
        while ((operands.limit == 0 || count < operands.limit) && cursor.next()) {
            if (isInAll(sources, cursor)) {
                count++;
            }
        }
        call.out().integer(count);
    }

    private static boolean isInAll(ScoreSource[] sources, ScoreSource.Cursor member) {
        for (int i = 1; i < sources.length; i++) {
            if (!sources[i].contains(member.array(), 0, member.length())) {
                return false;
            }
        }
        return true;
    }

    private static ScoredMembers intersection(Call call, Operands operands) {
        ScoreSource[] sources = operands.sources;
        Arrays.sort(sources, BY_SIZE);
        ScoredMembers result = new ScoredMembers(call, 0);
        ScoreSource.Cursor cursor = sources[0].new Cursor();
        while (cursor.next()) {
            double score = commonScore(sources, cursor, operands.aggregate);
            if (!Double.isNaN(score)) {
                result.add(cursor.array(), cursor.length(), score);
            }
        }
        return result;
    }

    /** Returns the aggregated score of a member of the first source, or NaN if another source lacks the member. */
    private static double commonScore(ScoreSource[] sources, ScoreSource.Cursor member, Aggregate aggregate) {
        double score = numberOrZero(aggregate.weighted(sources[0], member.score()));
        for (int i = 1; i < sources.length; i++) {
            double other = sources[i].score(member.array(), 0, member.length());
            if (Double.isNaN(other)) {
                return Double.NaN;
            }
            score = aggregate.of(score, aggregate.weighted(sources[i], other));
        }
        return score;
    }

    // ------------------------------------------------------------------ difference

    private static void zdiff(Call call) {
        Operands operands = new Operands(call, 1, Options.SCORES);
        if (!call.failed()) {
            reply(call, operands, difference(call, operands.sources));
        }
    }

    private static void zdiffstore(Call call) {
        Operands operands = new Operands(call, 2, Options.NONE);
        if (!call.failed()) {
            SortedSetRangeCommands.store(call, difference(call, operands.sources), "zdiffstore", false);
        }
    }

    private static ScoredMembers difference(Call call, ScoreSource[] sources) {
        ScoreSource first = sources[0];
        ScoredMembers result = new ScoredMembers(call, 0);
        if (first.size() == 0) {
            return result;
        }
        long lookups = 0;
        long members = 0;
        for (int i = 0; i < sources.length; i++) {
            if (i > 0 && first.isSame(sources[i])) {
                return result;
            }
            lookups += first.size();
            members += sources[i].size();
        }
        // Favor lookups: they are cheaper than inserts, and the first hit ends the search for a member.
        if (lookups / 2 <= members) {
            keepMissing(sources, result);
        } else {
            removeOthers(sources, result);
        }
        return result;
    }

    /**
     * Adds the first source's members that are in no other source. Costs up to one lookup per member and other source.
     */
    private static void keepMissing(ScoreSource[] sources, ScoredMembers result) {
        Arrays.sort(sources, 1, sources.length, BY_SIZE.reversed());
        ScoreSource.Cursor cursor = sources[0].new Cursor();
        while (cursor.next()) {
            if (!isInOther(sources, cursor)) {
                result.add(cursor.array(), cursor.length(), cursor.score());
            }
        }
    }

    private static boolean isInOther(ScoreSource[] sources, ScoreSource.Cursor member) {
        for (int i = 1; i < sources.length; i++) {
            if (sources[i].contains(member.array(), 0, member.length())) {
                return true;
            }
        }
        return false;
    }

    /** Copies the first source, then removes the members of all others. Costs one lookup per member of the others. */
    private static void removeOthers(ScoreSource[] sources, ScoredMembers result) {
        ScoreSource.Cursor all = sources[0].new Cursor();
        while (all.next()) {
            result.add(all.array(), all.length(), all.score());
        }
        for (int i = 1; i < sources.length && result.size() > 0; i++) {
            ScoreSource.Cursor cursor = sources[i].new Cursor();
            while (cursor.next()) {
                result.remove(cursor.array(), cursor.length());
            }
        }
    }

    // ------------------------------------------------------------------ the reply

    private static void store(Call call, Operands operands, ScoredMembers result, String event) {
        SortedSetRangeCommands.store(call, result, event, operands.aggregate == Aggregate.COUNT);
    }

    private static void reply(Call call, Operands operands, ScoredMembers result) {
        if (call.failed()) {
            return;
        }
        ScoredReply reply = ScoredReply.begin(call.out(), result.size(), operands.withScores);
        for (MemberCursor all = result.sorted(); all.next(); ) {
            reply.member(all);
        }
    }
}
