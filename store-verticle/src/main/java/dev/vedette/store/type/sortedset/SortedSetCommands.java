package dev.vedette.store.type.sortedset;

import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.DELETE;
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
import dev.vedette.store.type.sortedset.SortedSetValue.Outcome;
import dev.vedette.syntax.Doubles;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Sorted set commands for individual members, counts, random members and ZSCAN. The pop commands are declared here and
 * implemented in {@link SortedSetPops}.
 */
final class SortedSetCommands {

    public static final List<Command> FAMILY = List.of(
            zset("zadd", "Adds members with scores to a sorted set, or updates the scores of existing members.")
                    .since("1.2.0")
                    .complexity("O(log(N)) per member added to a set of N.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, UPDATE))
                    .runs(SortedSetCommands::zadd),
            zset("zincrby", "Adds to the score of a sorted set member.")
                    .since("1.2.0")
                    .complexity("O(log(N)) for a set of N members.")
                    .arity(4)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM, CommandFlag.FAST)
                    .keys(at(1, ACCESS_UPDATE))
                    .runs(call -> put(call, call.args(), 2, SortedSetValue.INCR, false)),
            zset("zrem", "Removes members from a sorted set, and deletes the key if none remain.")
                    .since("1.2.0")
                    .complexity("O(M*log(N)) for M members given and a set of N.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, DELETE))
                    .runs(SortedSetCommands::zrem),
            zset("zscore", "Reads the score of a sorted set member.")
                    .since("1.2.0")
                    .arity(3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(SortedSetCommands::zscore),
            zset("zmscore", "Reads the scores of several sorted set members.")
                    .since("6.2.0")
                    .complexity("O(N) for N members requested.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(SortedSetCommands::zmscore),
            zset("zcard", "Counts a sorted set's members.")
                    .since("1.2.0")
                    .arity(2)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, PROBE))
                    .runs(SortedSetCommands::zcard),
            zset("zcount", "Counts the sorted set members in a score range.")
                    .since("2.0.0")
                    .complexity("O(log(N)) for a set of N members.")
                    .arity(4)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(call -> replyCount(call, Range.ByScore.arg(call, 2, 3))),
            zset("zlexcount", "Counts the sorted set members in a lexicographic range. All scores must be equal.")
                    .since("2.8.9")
                    .complexity("O(log(N)) for a set of N members.")
                    .arity(4)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(call -> replyCount(call, Range.ByName.arg(call, 2, 3))),
            zset("zrank", "Returns a member's rank, counted from 0 at the lowest score.")
                    .since("2.0.0")
                    .complexity("O(log(N))")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(call -> replyRank(call, false)),
            zset("zrevrank", "Returns a member's rank, counted from 0 at the highest score.")
                    .since("2.0.0")
                    .complexity("O(log(N))")
                    .arity(-3)
                    .flags(CommandFlag.READONLY, CommandFlag.FAST)
                    .keys(at(1, READ))
                    .runs(call -> replyRank(call, true)),
            zset("zrandmember", "Returns random members of a sorted set without removing them.")
                    .since("6.2.0")
                    .complexity("O(N) for N members returned.")
                    .arity(-2)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(SortedSetCommands::zrandmember),
            zset("zscan", "Iterates over a sorted set's members and scores with a cursor.")
                    .since("2.8.0")
                    .complexity("O(1) per call, O(N) for a full iteration over N members.")
                    .arity(-3)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .tips("nondeterministic_output")
                    .runs(SortedSetCommands::zscan),
            zset("zpopmin", "Pops the members with the lowest scores.")
                    .since("5.0.0")
                    .complexity("O(M*log(N)) for M members popped from a set of N.")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(call -> SortedSetPops.pop(call, false)),
            zset("zpopmax", "Pops the members with the highest scores.")
                    .since("5.0.0")
                    .complexity("O(M*log(N)) for M members popped from a set of N.")
                    .arity(-2)
                    .flags(CommandFlag.WRITE, CommandFlag.FAST)
                    .keys(at(1, ACCESS_DELETE))
                    .runs(call -> SortedSetPops.pop(call, true)),
            zset(
                            "bzpopmin",
                            "Pops the lowest-scored member of the first non-empty sorted set, blocking until there is one.")
                    .since("5.0.0")
                    .complexity("O(log(N)) for a set of N members.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.FAST, CommandFlag.BLOCKING_POP)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> SortedSetPops.popOrWait(call, false)),
            zset(
                            "bzpopmax",
                            "Pops the highest-scored member of the first non-empty sorted set, blocking until there is one.")
                    .since("5.0.0")
                    .complexity("O(log(N)) for a set of N members.")
                    .arity(-3)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.FAST, CommandFlag.BLOCKING_POP)
                    .keys(range(1, -2, 1, ACCESS_DELETE))
                    .runs(call -> SortedSetPops.popOrWait(call, true)),
            zset("zmpop", "Pops the lowest- or highest-scored members of the first non-empty sorted set.")
                    .since("7.0.0")
                    .complexity("O(K+M*log(N)) for K keys, and M members popped from a set of N.")
                    .arity(-4)
                    .flags(CommandFlag.WRITE, CommandFlag.MOVABLEKEYS)
                    .keys(counted(1, ACCESS_DELETE))
                    .runs(SortedSetPops::zmpop),
            zset("bzmpop", "Pops members of the first non-empty sorted set like ZMPOP, blocking until there is one.")
                    .since("7.0.0")
                    .complexity("O(K+M*log(N)) for K keys, and M members popped from a set of N.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.BLOCKING, CommandFlag.MOVABLEKEYS, CommandFlag.BLOCKING_POP)
                    .keys(counted(2, ACCESS_DELETE))
                    .runs(SortedSetPops::bzmpop));

    /**
     * ZRANDMEMBER samples individual ranks if the set is at least this many times the count. Otherwise it scans the
     * set.
     */
    private static final int DRAW_FACTOR = 3;

    /** The heap that remembers one drawn rank. */
    private static final long DRAWN_BYTES = 64;

    private SortedSetCommands() {}

    static Command zset(String name, String summary) {
        return command(name, summary).group("sorted-set").acl(AclCategory.SORTEDSET);
    }

    // ------------------------------------------------------------------ ZADD and ZINCRBY

    private static void zadd(Call call) {
        Args args = call.args();
        int options = 0;
        boolean countsChanges = false;
        int first = 2;
        for (; first < args.count(); first++) {
            int option = option(args, first);
            if (option != 0) {
                options |= option;
            } else if (args.is(first, "ch")) {
                countsChanges = true;
            } else {
                break;
            }
        }
        String optionError = optionError(options, args.count() - first);
        if (optionError != null) {
            call.fail(optionError);
        } else {
            put(call, args, first, options, countsChanges);
        }
    }

    /** Returns the {@link SortedSetValue#put} flag that the argument names, or 0 if it is not an option. */
    static int option(Args args, int i) {
        // All options have two or four letters, so the length alone rules out most scores.
        int length = args.length(i);
        if (length == 2) {
            if (args.is(i, "nx")) {
                return SortedSetValue.NX;
            } else if (args.is(i, "xx")) {
                return SortedSetValue.XX;
            } else if (args.is(i, "gt")) {
                return SortedSetValue.GT;
            } else if (args.is(i, "lt")) {
                return SortedSetValue.LT;
            }
        }
        return length == 4 && args.is(i, "incr") ? SortedSetValue.INCR : 0;
    }

    private static @Nullable String optionError(int options, int pairArguments) {
        boolean nx = (options & SortedSetValue.NX) != 0;
        boolean gt = (options & SortedSetValue.GT) != 0;
        boolean lt = (options & SortedSetValue.LT) != 0;
        if (pairArguments == 0 || pairArguments % 2 != 0) {
            return Errors.SYNTAX;
        } else if (nx && (options & SortedSetValue.XX) != 0) {
            return "ERR XX and NX options at the same time are not compatible";
        } else if (gt && nx || lt && nx || gt && lt) {
            return "ERR GT, LT, and/or NX options at the same time are not compatible";
        } else if ((options & SortedSetValue.INCR) != 0 && pairArguments > 2) {
            return "ERR INCR option supports a single increment-element pair";
        }
        return null;
    }

    /** Adds the score-member pairs of a ZADD, starting at argument {@code first}. */
    static void put(Call call, Args args, int first, int options, boolean countsChanges) {
        // Validate all scores first, so that an invalid one leaves the set unchanged.
        double score = 0;
        for (int i = first; i < args.count(); i += 2) {
            // GEOADD passes its own arguments, and propagates those.
            score = args == call.args() ? call.doubleArgOrNaN(i) : score(args, i);
            if (Double.isNaN(score)) {
                call.fail(Errors.NOT_A_FLOAT);
                return;
            }
        }
        SortedSetValue set = call.write(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        boolean increments = (options & SortedSetValue.INCR) != 0;
        Settings limits = call.settings();
        if (set == null) {
            if ((options & SortedSetValue.XX) != 0) {
                replyRefused(call.out(), increments);
                return;
            }
            set = SortedSetValue.forMember(
                    args.length(first + 1), limits.zsetMaxListpackEntries, limits.zsetMaxListpackValue);
            call.put(1, set);
        }
        set.expect(args, call.keyspace());
        int added = 0;
        int updated = 0;
        Outcome outcome = Outcome.REFUSED;
        boolean single = args.count() == first + 2;
        for (int i = first; i < args.count(); i += 2) {
            outcome = set.put(
                    args.array(i + 1),
                    args.offset(i + 1),
                    args.length(i + 1),
                    single ? score : score(args, i),
                    options,
                    limits.zsetMaxListpackEntries,
                    limits.zsetMaxListpackValue);
            if (outcome == Outcome.ADDED) {
                added++;
            } else if (outcome == Outcome.UPDATED) {
                updated++;
            }
        }
        if (added + updated > 0) {
            call.modified(1, NotifyClass.ZSET, increments ? "zincr" : "zadd");
            call.addChanges(added + updated - 1);
        }
        if (outcome == Outcome.NOT_A_NUMBER) {
            call.fail("ERR resulting score is not a number (NaN)");
        } else if (!increments) {
            call.out().integer(countsChanges ? added + updated : added);
        } else if (outcome == Outcome.REFUSED) {
            replyRefused(call.out(), true);
        } else {
            call.out().dbl(set.resultScore());
        }
    }

    private static double score(Args args, int i) {
        return Doubles.parse(args.array(i), args.offset(i), args.length(i));
    }

    private static void replyRefused(Replies out, boolean increments) {
        if (increments) {
            out.nil();
        } else {
            out.integer(0);
        }
    }

    // ------------------------------------------------------------------ members

    private static void zrem(Call call) {
        SortedSetValue set = call.write(1, SortedSetValue.class);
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
                call.modified(1, NotifyClass.ZSET, "zrem");
                call.addChanges(removed - 1);
                call.removeIfEmpty(1, set);
            }
        }
        call.out().integer(removed);
    }

    private static void zscore(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (!call.failed()) {
            replyScore(call, set, 2);
        }
    }

    private static void zmscore(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            replyScore(call, set, i);
        }
    }

    private static void replyScore(Call call, @Nullable SortedSetValue set, int i) {
        Args args = call.args();
        double score = set == null ? Double.NaN : set.score(args.array(i), args.offset(i), args.length(i));
        if (Double.isNaN(score)) {
            call.out().nil();
        } else {
            call.out().dbl(score);
        }
    }

    private static void replyRank(Call call, boolean fromHighest) {
        Args args = call.args();
        boolean withScore = call.argc() > 3;
        if (call.argc() > 4 || withScore && !args.is(3, "withscore")) {
            call.fail(call.argc() > 4 ? Errors.arity(call.command().fullName()) : Errors.SYNTAX);
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        int rank = set == null ? -1 : set.rank(args.array(2), args.offset(2), args.length(2));
        if (set == null || rank < 0) {
            if (withScore) {
                call.out().nilArray();
            } else {
                call.out().nil();
            }
            return;
        }
        if (withScore) {
            call.out().array(2);
        }
        call.out().integer(fromHighest ? set.size() - 1 - rank : rank);
        if (withScore) {
            call.out().dbl(set.score(args.array(2), args.offset(2), args.length(2)));
        }
    }

    // ------------------------------------------------------------------ counts

    private static void zcard(Call call) {
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (!call.failed()) {
            call.out().integer(set == null ? 0 : set.size());
        }
    }

    private static void replyCount(Call call, @Nullable Range range) {
        if (range == null) {
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (!call.failed()) {
            call.out().integer(set == null ? 0 : range.count(set));
        }
    }

    // ------------------------------------------------------------------ random members

    private static void zrandmember(Call call) {
        if (call.argc() > 2) {
            zrandmemberCount(call);
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null) {
            call.out().nil();
        } else {
            MemberCursor chosen = set.at(ThreadLocalRandom.current().nextInt((int) set.size()));
            chosen.writeTo(call.out());
        }
    }

    private static void zrandmemberCount(Call call) {
        long count = call.randomCountArg(2);
        if (call.failed()) {
            return;
        }
        boolean withScores = call.argc() == 4 && call.args().is(3, "withscores");
        if (call.argc() > 3 && !withScores) {
            call.fail(Errors.SYNTAX);
            return;
        }
        // WITHSCORES doubles the reply's length, which must not overflow.
        if (withScores && Math.abs(count) > Long.MAX_VALUE / 2) {
            call.fail(Errors.OUT_OF_RANGE);
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        if (set == null) {
            call.out().array(0);
        } else if (count < 0) {
            replyRepeated(call.out(), set, -count, withScores);
        } else {
            replyDistinct(call, set, (int) Math.min(count, set.size()), withScores);
        }
    }

    private static void replyRepeated(Replies out, SortedSetValue set, long count, boolean withScores) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        ScoredReply reply = ScoredReply.begin(out, count, withScores);
        for (long i = 0; i < count && !out.isMuted(); i++) {
            reply.member(set.at(random.nextInt((int) set.size())));
        }
    }

    /** Replies with {@code count} distinct members, chosen uniformly. */
    private static void replyDistinct(Call call, SortedSetValue set, int count, boolean withScores) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int size = (int) set.size();
        ScoredReply reply = ScoredReply.begin(call.out(), count, withScores);
        if ((long) count * DRAW_FACTOR <= size && WorkingMemory.isAvailable(call, DRAWN_BYTES * count)) {
            Set<Integer> drawn = new HashSet<>();
            while (drawn.size() < count) {
                int rank = random.nextInt(size);
                if (drawn.add(rank)) {
                    reply.member(set.at(rank));
                }
            }
            return;
        }
        // Selection sampling in one pass: pick each member with probability wanted / left.
        MemberCursor all = set.ranked(0, false);
        int wanted = count;
        for (int left = size; wanted > 0 && all.next(); left--) {
            if (random.nextInt(left) < wanted) {
                reply.member(all);
                wanted--;
            }
        }
    }

    // ------------------------------------------------------------------ ZSCAN

    private static void zscan(Call call) {
        ScanOptions.scanValue(call, SortedSetValue.class, ScanOptions.Target.SORTED_SET, (set, cursor, options) -> {
            return set.scan(cursor, options.count(), (array, offset, length, score) -> {
                if (options.matches(array, offset, length)) {
                    call.out().bulk(array, offset, length);
                    options.addReply();
                    if (options.withValues()) {
                        // The score is a bulk string even in RESP3.
                        call.out().bulk(Doubles.text(score));
                        options.addReply();
                    }
                }
            });
        });
    }
}
