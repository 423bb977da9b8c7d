package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.WorkingMemory;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Predicate;

/**
 * Accumulates members and scores for ZUNION and related commands, and sorts them once at the end. A large result is built
 * off-heap, and is freed when the command ends unless it is stored.
 */
final class ScoredMembers {

    private static final int HEAP_BYTES_MAX = 16 << 10;

    private final Keyspace keyspace;
    private final Predicate<Value> mayGrow;
    private final SortedSetValue result = new SortedSetValue();
    private final MemberTable table;
    private boolean attached;

    /** A result that does not fit in memory fails the call, and stays incomplete. */
    ScoredMembers(Call call, int sizeHint) {
        this(call.keyspace(), sizeHint, new WorkingMemory(call)::fits);
    }

    ScoredMembers(Keyspace keyspace, int sizeHint, Predicate<Value> mayGrow) {
        this.keyspace = keyspace;
        this.mayGrow = mayGrow;
        table = new MemberTable(result.blobMemory(), sizeHint);
    }

    int size() {
        return table.members().size();
    }

    /** Adds a member, which must not be present. */
    void add(byte[] array, int length, double score) {
        add(MemberTable.hash(array, 0, length), array, length, score);
    }

    private void add(int hash, byte[] array, int length, double score) {
        if (!attached && result.blobBytes() + length > HEAP_BYTES_MAX) {
            keyspace.attach(result);
            attached = true;
        }
        if (mayGrow.test(result)) {
            table.add(hash, array, 0, length, score);
        }
    }

    /** Adds a member, or combines its present score with the given one. */
    void merge(byte[] array, int length, double score, DoubleBinaryOperator combiner) {
        int hash = MemberTable.hash(array, 0, length);
        int position = table.find(hash, array, 0, length);
        if (position < 0) {
            add(hash, array, length, score);
        } else {
            table.setScore(hash, position, combiner.applyAsDouble(table.score(hash, position), score));
        }
    }

    /** Removes the member if it is present. */
    void remove(byte[] array, int length) {
        int hash = MemberTable.hash(array, 0, length);
        int position = table.find(hash, array, 0, length);
        if (position >= 0) {
            table.remove(hash, position);
        }
    }

    /** Returns the members in ascending order. This object must not be used afterwards. */
    MemberCursor sorted() {
        result.index(table);
        return result.ranked(0, false);
    }

    /**
     * Builds a sorted set in the encoding that its size requires. This object must not be used afterwards.
     *
     * @param entriesMax the value of zset-max-listpack-entries
     * @param memberBytesMax the value of zset-max-listpack-value
     */
    SortedSetValue toValue(int entriesMax, int memberBytesMax) {
        MemberCursor all = sorted();
        if (size() > entriesMax) {
            return result;
        }
        SortedSetValue small = new SortedSetValue();
        PackedScores scores = small.startPacked();
        while (all.next()) {
            if (all.length() > memberBytesMax) {
                return result;
            }
            scores.append(all.score(), all.toScratch(), 0, all.length());
        }
        return small;
    }
}
