package dev.vedette.store.type.sortedset;

import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.sortedset.SortedSetCommands.zset;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Decimals;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that read, store or remove a range of a sorted set by rank, by score or lexicographically. */
final class SortedSetRangeCommands {

    public static final List<Command> FAMILY = List.of(
            zset("zrange", "Reads a range of a sorted set by rank, by score or lexicographically, in either direction.")
                    .since("1.2.0")
                    .complexity("O(log(N)+M) for M members returned from a set of N.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.OPTION, false, false))),
            zset("zrevrange", "Reads a range of a sorted set by rank, highest score first.")
                    .since("1.2.0")
                    .complexity("O(log(N)+M) for M members returned from a set of N.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.RANK, true, false))),
            zset("zrangebyscore", "Reads the sorted set members in a score range, lowest score first.")
                    .since("1.0.5")
                    .complexity("O(log(N)+M) for a set of N members and M returned or skipped by LIMIT.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.SCORE, false, false))),
            zset("zrevrangebyscore", "Reads the sorted set members in a score range, highest score first.")
                    .since("2.2.0")
                    .complexity("O(log(N)+M) for a set of N members and M returned or skipped by LIMIT.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.SCORE, true, false))),
            zset("zrangebylex", "Reads the sorted set members in a lexicographic range. All scores must be equal.")
                    .since("2.8.9")
                    .complexity("O(log(N)+M) for a set of N members and M returned or skipped by LIMIT.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.NAME, false, false))),
            zset(
                            "zrevrangebylex",
                            "Reads the sorted set members in a lexicographic range, in reverse. All scores must be equal.")
                    .since("2.8.9")
                    .complexity("O(log(N)+M) for a set of N members and M returned or skipped by LIMIT.")
                    .arity(-4)
                    .flags(CommandFlag.READONLY)
                    .keys(at(1, READ))
                    .runs(call -> reply(call, new Selection(call, 1, By.NAME, true, false))),
            zset("zrangestore", "Copies a range of a sorted set to another key.")
                    .since("6.2.0")
                    .complexity("O(log(N)+M) for M members copied from a set of N.")
                    .arity(-5)
                    .flags(CommandFlag.WRITE, CommandFlag.DENYOOM)
                    .keys(at(1, OVERWRITE), at(2, READ))
                    .runs(SortedSetRangeCommands::zrangestore),
            zset("zremrangebyrank", "Removes the sorted set members in a rank range.")
                    .since("2.0.0")
                    .complexity("O(log(N)+M) for M members removed from a set of N.")
                    .arity(4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .runs(SortedSetRangeCommands::zremrangebyrank),
            zset("zremrangebyscore", "Removes the sorted set members in a score range.")
                    .since("1.2.0")
                    .complexity("O(log(N)+M) for M members removed from a set of N.")
                    .arity(4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .runs(call -> remove(call, Range.ByScore.arg(call, 2, 3), "zremrangebyscore")),
            zset("zremrangebylex", "Removes the sorted set members in a lexicographic range. All scores must be equal.")
                    .since("2.8.9")
                    .complexity("O(log(N)+M) for M members removed from a set of N.")
                    .arity(4)
                    .flags(CommandFlag.WRITE)
                    .keys(at(1, DELETE))
                    .runs(call -> remove(call, Range.ByName.arg(call, 2, 3), "zremrangebylex")));

    private SortedSetRangeCommands() {}

    /** How a range is specified. */
    private enum By {
        /** Chosen by ZRANGE's BYSCORE or BYLEX option; by rank if neither is given. */
        OPTION,
        RANK,
        SCORE,
        NAME
    }

    // ------------------------------------------------------------------ reading and storing

    /** The parsed arguments of a range command: the range, its direction, LIMIT and WITHSCORES. */
    private static final class Selection {
        private By by;
        private boolean reverse;
        private boolean withScores;
        private long offset;
        private long limit = -1;
        private @Nullable Range range;
        /** The selected ranks are {@code [from, to)}. Set by {@link #locate}. */
        private int from;

        private int to;

        /** Parses the arguments. Replies with an error if they are invalid. */
        Selection(Call call, int keyArg, By by, boolean reverse, boolean stores) {
            this.by = by;
            this.reverse = reverse;
            readOptions(call, keyArg + 3, by == By.OPTION, stores);
            if (this.by == By.OPTION) {
                this.by = By.RANK;
            }
            if (!call.failed()) {
                checkOptions(call);
            }
            if (!call.failed()) {
                range = readRange(call, keyArg + 1);
            }
        }

        private void readOptions(Call call, int first, boolean acceptsRev, boolean stores) {
            Args args = call.args();
            for (int i = first; i < args.count() && !call.failed(); i++) {
                if (!stores && args.is(i, "withscores")) {
                    withScores = true;
                } else if (args.is(i, "limit") && i + 2 < args.count()) {
                    offset = call.integerArg(i + 1);
                    if (!call.failed()) {
                        limit = call.integerArg(i + 2);
                    }
                    i += 2;
                } else if (acceptsRev && !reverse && args.is(i, "rev")) {
                    reverse = true;
                } else if (by == By.OPTION && args.is(i, "bylex")) {
                    by = By.NAME;
                } else if (by == By.OPTION && args.is(i, "byscore")) {
                    by = By.SCORE;
                } else {
                    call.fail(Errors.SYNTAX);
                }
            }
        }

        private void checkOptions(Call call) {
            if (limit != -1 && by == By.RANK) {
                call.fail("ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
            } else if (withScores && by == By.NAME) {
                call.fail("ERR syntax error, WITHSCORES not supported in combination with BYLEX");
            }
        }

        private @Nullable Range readRange(Call call, int first) {
            int min = reverse ? first + 1 : first;
            int max = reverse ? first : first + 1;
            return switch (by) {
                case SCORE -> Range.ByScore.arg(call, min, max);
                case NAME -> Range.ByName.arg(call, min, max);
                case RANK, OPTION -> Range.ByRank.arg(call, first);
            };
        }

        /** Resolves the selection to ranks in the given set and returns the number of members selected. */
        int locate(SortedSetValue set) {
            Range wanted = range;
            if (wanted == null) {
                throw new IllegalStateException("range is missing because argument parsing failed");
            }
            from = wanted.from(set);
            to = Math.max(from, wanted.to(set));
            if (by == By.RANK) {
                if (reverse) {
                    // Convert the reverse ranks to ascending ranks.
                    int size = (int) set.size();
                    int lowest = size - to;
                    to = size - from;
                    from = lowest;
                }
                return to - from;
            }
            int count = to - from;
            int skipped = offset < 0 ? count : (int) Math.min(offset, count);
            int shown = limit < 0 ? count - skipped : (int) Math.min(limit, count - skipped);
            if (reverse) {
                to -= skipped;
                from = to - shown;
            } else {
                from += skipped;
                to = from + shown;
            }
            return shown;
        }

        /** Returns a cursor that starts at the first selected member. Call {@link #locate} first to get the count. */
        MemberCursor members(SortedSetValue set) {
            return set.ranked(reverse ? to - 1 : from, reverse);
        }
    }

    private static void reply(Call call, Selection selection) {
        if (call.failed()) {
            return;
        }
        SortedSetValue set = call.read(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        int count = set == null ? 0 : selection.locate(set);
        ScoredReply reply = ScoredReply.begin(call.out(), count, selection.withScores);
        if (set != null && count > 0) {
            MemberCursor members = selection.members(set);
            for (int i = 0; i < count && members.next(); i++) {
                reply.member(members);
            }
        }
    }

    private static void zrangestore(Call call) {
        Selection selection = new Selection(call, 2, By.OPTION, false, true);
        if (call.failed()) {
            return;
        }
        SortedSetValue set = call.read(2, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        int count = set == null ? 0 : selection.locate(set);
        ScoredMembers result = new ScoredMembers(call, count);
        if (set != null && count > 0) {
            MemberCursor members = selection.members(set);
            for (int i = 0; i < count && members.next(); i++) {
                result.add(members.toScratch(), members.length(), members.score());
            }
        }
        boolean unspecified = selection.by == By.NAME && set != null && hasMixedScores(set);
        store(call, result, "zrangestore", unspecified);
    }

    /** If scores differ, the members in a lexicographic range depend on the encoding, and a replica could select others. */
    private static boolean hasMixedScores(SortedSetValue set) {
        return set.at(0).score() != set.at((int) set.size() - 1).score();
    }

    /**
     * Stores the result at the first key and replies with its size, unless the call has failed.
     *
     * @param propagatesResult whether replicas receive the result instead of the command
     */
    static void store(Call call, ScoredMembers result, String event, boolean propagatesResult) {
        if (call.failed()) {
            return;
        }
        Settings limits = call.settings();
        SortedSetValue value = result.toValue(limits.zsetMaxListpackEntries, limits.zsetMaxListpackValue);
        call.storeOrRemove(1, value, NotifyClass.ZSET, event);
        call.out().integer(value.size());
        if (propagatesResult) {
            ResultPropagation.propagate(call, 1, value);
        }
    }

    // ------------------------------------------------------------------ removing

    private static void zremrangebyrank(Call call) {
        Range range = Range.ByRank.arg(call, 2);
        remove(call, call.failed() ? null : range, "zremrangebyrank");
    }

    private static void remove(Call call, @Nullable Range range, String event) {
        if (range == null) {
            return;
        }
        SortedSetValue set = call.write(1, SortedSetValue.class);
        if (call.failed()) {
            return;
        }
        int removed = 0;
        if (set != null) {
            int from = range.from(set);
            removed = Math.max(0, range.to(set) - from);
            if (removed > 0) {
                if (range instanceof Range.ByName && hasMixedScores(set)) {
                    call.propagation()
                            .command(
                                    ByteText.bytes("ZREMRANGEBYRANK"),
                                    call.bytes(1),
                                    Decimals.bytes(from),
                                    Decimals.bytes(from + removed - 1L));
                }
                set.removeRange(from, from + removed);
                call.modified(1, NotifyClass.ZSET, event);
                call.addChanges(removed - 1);
                call.removeIfEmpty(1, set);
            }
        }
        call.out().integer(removed);
    }
}
