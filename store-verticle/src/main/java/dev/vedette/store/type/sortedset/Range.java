package dev.vedette.store.type.sortedset;

import dev.vedette.commands.Args;
import dev.vedette.store.command.Call;
import dev.vedette.syntax.Doubles;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A contiguous range of a sorted set, specified by rank, by score or lexicographically. */
sealed interface Range {

    /** Returns the rank of the first member in the range. */
    int from(SortedSetValue set);

    /** Returns the rank after the last member in the range. It is at most {@link #from} if the range is empty. */
    int to(SortedSetValue set);

    default int count(SortedSetValue set) {
        return Math.max(0, to(set) - from(set));
    }

    // ------------------------------------------------------------------ ranks

    /** An inclusive range of ranks. Negative ranks count from the end. */
    record ByRank(long first, long last) implements Range {

        /** Parses two consecutive arguments. Replies with an error if they are not integers. */
        static ByRank arg(Call call, int first) {
            long from = call.integerArg(first);
            return new ByRank(from, call.failed() ? 0 : call.integerArg(first + 1));
        }

        @Override
        public int from(SortedSetValue set) {
            long size = set.size();
            long from = first < 0 ? first + size : first;
            return (int) Math.clamp(from, 0, size);
        }

        @Override
        public int to(SortedSetValue set) {
            long size = set.size();
            long to = last < 0 ? last + size : last;
            return (int) Math.clamp(to, -1, size - 1) + 1;
        }
    }

    // ------------------------------------------------------------------ scores

    /** A range of scores. Each bound is inclusive or open (exclusive). */
    record ByScore(double min, boolean minOpen, double max, boolean maxOpen) implements Range {

        /** Parses the two bounds. Replies with an error and returns null if one is invalid. */
        static @Nullable ByScore arg(Call call, int min, int max) {
            Args args = call.args();
            double low = bound(call, min);
            double high = bound(call, max);
            if (Double.isNaN(low) || Double.isNaN(high)) {
                call.fail("ERR min or max is not a float");
                return null;
            }
            return new ByScore(low, isOpen(args, min), high, isOpen(args, max));
        }

        private static boolean isOpen(Args args, int arg) {
            return args.length(arg) > 0 && args.array(arg)[args.offset(arg)] == '(';
        }

        private static double bound(Call call, int arg) {
            Args args = call.args();
            int skip = isOpen(args, arg) ? 1 : 0;
            byte[] array = args.array(arg);
            int offset = args.offset(arg) + skip;
            int length = args.length(arg) - skip;
            double value = Doubles.parseSimple(array, offset, length);
            if (Double.isNaN(value)) {
                value = Doubles.parseBound(array, offset, length);
                if (!Double.isNaN(value) && !Doubles.isPortable(array, offset, length, value)) {
                    call.propagation().replaceArg(arg, "(".repeat(skip) + Doubles.text(value));
                }
            }
            return value;
        }

        @Override
        public int from(SortedSetValue set) {
            return set.countBelow(min, minOpen);
        }

        @Override
        public int to(SortedSetValue set) {
            return set.countBelow(max, !maxOpen);
        }
    }

    // ------------------------------------------------------------------ lexicographic

    /** A lexicographic range, for sets whose scores are all equal. Each bound is inclusive or open (exclusive). */
    record ByName(Bound min, Bound max) implements Range {

        /** A bound: a member name, or {@code -} or {@code +} for negative or positive infinity. */
        @SuppressWarnings("ArrayRecordComponent") // Never compared.
        record Bound(byte @Nullable [] name, boolean open, boolean afterAll) {

            static @Nullable Bound arg(Args args, int arg) {
                int length = args.length(arg);
                byte sign = length == 0 ? 0 : args.array(arg)[args.offset(arg)];
                return switch (sign) {
                    case '(', '[' -> {
                        int from = args.offset(arg) + 1;
                        byte[] name = Arrays.copyOfRange(args.array(arg), from, from + length - 1);
                        yield new Bound(name, sign == '(', false);
                    }
                    case '+', '-' -> length == 1 ? new Bound(null, false, sign == '+') : null;
                    default -> null;
                };
            }

            /** Counts the members below this bound, including an equal member if {@code orEqual}. */
            int countBefore(SortedSetValue set, boolean orEqual) {
                if (name == null) {
                    return afterAll ? (int) set.size() : 0;
                }
                return set.countBelow(name, orEqual);
            }
        }

        /** Parses the two bounds. Replies with an error and returns null if one is invalid. */
        static @Nullable ByName arg(Call call, int min, int max) {
            Bound low = Bound.arg(call.args(), min);
            Bound high = Bound.arg(call.args(), max);
            if (low == null || high == null) {
                call.fail("ERR min or max not valid string range item");
                return null;
            }
            return new ByName(low, high);
        }

        @Override
        public int from(SortedSetValue set) {
            return min.countBefore(set, min.open);
        }

        @Override
        public int to(SortedSetValue set) {
            return max.countBefore(set, !max.open);
        }
    }
}
