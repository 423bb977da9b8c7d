package dev.vedette.store.type.sortedset;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.type.set.SetValue;
import org.jspecify.annotations.Nullable;

/** An input of ZUNION, ZINTER or ZDIFF: a sorted set, a plain set (all scores 1) or a missing key. */
final class ScoreSource {

    private final @Nullable SetValue set;
    private final @Nullable SortedSetValue sorted;
    /** The multiplier for this input's scores (WEIGHTS). */
    double weight = 1;

    private ScoreSource(@Nullable SetValue set, @Nullable SortedSetValue sorted) {
        this.set = set;
        this.sorted = sorted;
    }

    /** Returns the set or sorted set at this argument; replies WRONGTYPE for any other type. */
    static ScoreSource arg(Call call, int arg) {
        Object entry = call.lookup(arg);
        Value value = entry == null ? null : Entries.value(entry);
        if (value instanceof SetValue members) {
            return new ScoreSource(members, null);
        } else if (value instanceof SortedSetValue members) {
            return new ScoreSource(null, members);
        } else if (entry != null) {
            call.fail(Errors.WRONGTYPE);
        }
        return new ScoreSource(null, null);
    }

    int size() {
        if (sorted != null) {
            return (int) sorted.size();
        }
        return set == null ? 0 : (int) set.size();
    }

    /** Returns true if both sources wrap the same set. */
    boolean isSame(ScoreSource other) {
        return set == other.set && sorted == other.sorted;
    }

    /** Returns the member's score, or NaN if it is missing. */
    double score(byte[] array, int offset, int length) {
        if (sorted != null) {
            return sorted.score(array, offset, length);
        }
        return set != null && set.contains(array, offset, length) ? 1 : Double.NaN;
    }

    boolean contains(byte[] array, int offset, int length) {
        return !Double.isNaN(score(array, offset, length));
    }

    /** Iterates over the members. Any change to the set invalidates it. */
    final class Cursor {
        private final SetValue.@Nullable Members members = set == null ? null : set.members();
        private final @Nullable MemberCursor ranked = sorted == null ? null : sorted.ranked(0, false);
        private byte[] array = new byte[0];

        private int length;
        private double score = 1;

        /** Advances to the next member. Returns false at the end. */
        boolean next() {
            if (ranked != null) {
                if (!ranked.next()) {
                    return false;
                }
                array = ranked.toScratch();
                length = ranked.length();
                score = ranked.score();
                return true;
            }
            if (members == null || !members.next()) {
                return false;
            }
            array = members.array();
            length = members.length();
            return true;
        }

        /** Returns an array that starts with the current member. The caller must not modify it. */
        byte[] array() {
            return array;
        }

        int length() {
            return length;
        }

        /** Returns the current member's unweighted score. */
        double score() {
            return score;
        }
    }
}
