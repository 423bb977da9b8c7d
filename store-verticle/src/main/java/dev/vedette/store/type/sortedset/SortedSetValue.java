package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.type.table.BlobCollection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A Redis sorted set, in ascending order of (score, member). Members compare as unsigned bytes. Scores are never NaN,
 * and 0 equals -0.
 *
 * <p>A small set is a {@link PackedScores} (encoding {@code listpack}). A large set, or one with a long member, is an
 * {@link IndexedScores}; it reports Redis's encoding name {@code skiplist}. A set is never converted back to the packed form.
 */
public final class SortedSetValue extends BlobCollection {

    /** Option bit for {@link #put}: only add new members. */
    public static final int NX = 1;
    /** Only update existing members. */
    public static final int XX = 2;
    /** Update an existing member only if the new score is greater. */
    public static final int GT = 4;
    /** Update an existing member only if the new score is lower. */
    public static final int LT = 8;
    /** Add the score to the member's current score. */
    public static final int INCR = 16;

    /** The result of {@link #put}. */
    public enum Outcome {
        /** The member is new. */
        ADDED,
        /** The member's score changed. */
        UPDATED,
        /** The member already had this score. */
        SAME,
        /** An option prevented the change. */
        REFUSED,
        /** The increment would produce NaN, so nothing was changed. */
        NOT_A_NUMBER
    }

    private static final int OBJECT_BYTES = 72;

    private @Nullable PackedScores packed;
    private @Nullable IndexedScores indexed;
    private double resultScore;

    /** The caller chooses the encoding, with {@link #startPacked} or {@link #index}. */
    SortedSetValue() {}

    /**
     * Creates an empty sorted set in the encoding that its first member needs.
     *
     * @param entriesMax the value of zset-max-listpack-entries
     * @param memberBytesMax the value of zset-max-listpack-value
     */
    public static SortedSetValue forMember(int length, int entriesMax, int memberBytesMax) {

        SortedSetValue set = new SortedSetValue();
        if (entriesMax == 0 || length > memberBytesMax) {
            set.index(new MemberTable(set.memory(), 1));
        } else {
            set.startPacked();
        }
        return set;
    }

    PackedScores startPacked() {
        packed = new PackedScores(this);
        return packed;
    }

    /** Makes the table's members the content of this set. The table must use {@link #blobMemory}. */
    void index(MemberTable table) {
        indexed = IndexedScores.of(table, memory());
        packed = null;
    }

    ValueMemory blobMemory() {
        return memory();
    }

    private IndexedScores indexed() {
        return Objects.requireNonNull(indexed);
    }

    @Override
    public boolean isWorthPrefetching() {
        return indexed != null && indexed.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        return indexed == null ? null : indexed.table().group(hash);
    }

    // ------------------------------------------------------------------ by member

    /** Returns the member's score, or NaN if it is not present. */
    public double score(byte[] array, int offset, int length) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            return at < 0 ? Double.NaN : small.score(at);
        }
        return indexed().table().score(array, offset, length);
    }

    /** Returns the member's zero-based rank, or -1 if it is not present. */
    public int rank(byte[] array, int offset, int length) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            return at < 0 ? -1 : small.rankOf(at);
        }
        return indexed().rank(array, offset, length);
    }

    /**
     * Adds a member or updates its score. {@link #resultScore} then returns the member's score.
     *
     * @param score must not be NaN
     * @param options a combination of {@link #NX}, {@link #XX}, {@link #GT}, {@link #LT} and {@link #INCR}
     * @param entriesMax the value of zset-max-listpack-entries
     * @param memberBytesMax the value of zset-max-listpack-value
     */
    public Outcome put(
            byte[] array, int offset, int length, double score, int options, int entriesMax, int memberBytesMax) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            if (at >= 0) {
                double before = small.score(at);
                Outcome outcome = decide(before, score, options);
                if (outcome == Outcome.UPDATED) {
                    small.remove(at, small.after(at), 1);
                    small.insert(resultScore, array, offset, length);
                }
                return outcome;
            }
            if ((options & XX) != 0) {
                return Outcome.REFUSED;
            }
            if (small.count() < entriesMax && length <= memberBytesMax) {
                small.insert(score, array, offset, length);
                resultScore = score;
                return Outcome.ADDED;
            }
            toTree(small);
        }
        IndexedScores large = indexed();
        int hash = MemberTable.hash(array, offset, length);
        int position = large.table().find(hash, array, offset, length);
        if (position >= 0) {
            Outcome outcome = decide(large.table().score(hash, position), score, options);
            if (outcome == Outcome.UPDATED) {
                large.update(hash, position, array, offset, length, resultScore);
            }
            return outcome;
        }
        if ((options & XX) != 0) {
            return Outcome.REFUSED;
        }
        large.add(hash, array, offset, length, score);
        resultScore = score;
        return Outcome.ADDED;
    }

    /** Applies the options to an existing member's score and stores the new score in {@link #resultScore}. */
    private Outcome decide(double before, double score, int options) {
        if ((options & NX) != 0) {
            return Outcome.REFUSED;
        }
        double after = (options & INCR) != 0 ? before + score : score;
        if (Double.isNaN(after)) {
            return Outcome.NOT_A_NUMBER;
        }
        if ((options & LT) != 0 && after >= before || (options & GT) != 0 && after <= before) {
            return Outcome.REFUSED;
        }
        resultScore = after;
        return after == before ? Outcome.SAME : Outcome.UPDATED;
    }

    /** Returns the member's score after the last {@link #put} that returned ADDED, UPDATED or SAME. */
    public double resultScore() {
        return resultScore;
    }

    private void toTree(PackedScores small) {
        MemberTable table = new MemberTable(memory(), small.count());
        for (MemberCursor all = ranked(0, false); all.next(); ) {
            byte[] member = all.toScratch();
            table.add(MemberTable.hash(member, 0, all.length()), member, 0, all.length(), all.score());
        }
        index(table);
        free(small.data());
    }

    /** Removes the member. Returns false if it was not present. */
    public boolean remove(byte[] array, int offset, int length) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            if (at < 0) {
                return false;
            }
            small.remove(at, small.after(at), 1);
            return true;
        }
        return indexed().remove(array, offset, length);
    }

    // ------------------------------------------------------------------ by order

    /** Returns the number of members with a lower score, including equal scores if {@code orEqual} is set. */
    public int countBelow(double score, boolean orEqual) {
        return packed != null ? packed.countBelow(score, orEqual) : indexed().countBelow(score, orEqual);
    }

    /**
     * Returns the number of members that sort before {@code bound}, including an equal one if {@code orEqual} is set.
     * The result is meaningful only if all members have the same score.
     */
    public int countBelow(byte[] bound, boolean orEqual) {
        return packed != null ? packed.countBelow(bound, orEqual) : indexed().countBelow(bound, orEqual);
    }

    /**
     * Removes the members with ranks from {@code from} (inclusive) to {@code to} (exclusive). Both must be in range.
     */
    public void removeRange(int from, int to) {
        PackedScores small = packed;
        if (small != null) {
            int start = small.seek(from);
            int end = start;
            for (int i = from; i < to; i++) {
                end = small.after(end);
            }
            small.remove(start, end, to - from);
            return;
        }
        indexed().removeRange(from, to);
    }

    /** Returns an iterator that starts at the rank, in descending order if {@code down} is set. */
    public MemberCursor ranked(int rank, boolean down) {
        return packed != null ? packed.new Cursor(rank, down) : indexed().cursor(rank, down);
    }

    /** Returns an iterator that is positioned on the member with the rank. */
    MemberCursor at(int rank) {
        MemberCursor member = ranked(rank, false);
        member.next();
        return member;
    }

    /**
     * Runs one ZSCAN step: visits about {@code count} members, or all members of a packed set. A member that exists
     * throughout the scan is visited at least once.
     *
     * @param cursor 0 to start, then the previous result; any other value is harmless
     * @return the next cursor, or 0 when the scan is complete
     */
    public long scan(long cursor, long count, ScoredMemberVisitor visitor) {
        if (packed != null) {
            MemberCursor all = ranked(0, false);
            while (all.next()) {
                visitor.member(all.toScratch(), 0, all.length(), all.score());
            }
            return 0;
        }
        return indexed().table().scan(cursor, count, visitor);
    }

    // ------------------------------------------------------------------ Value methods

    @Override
    public SortedSetValue copy() {
        SortedSetValue copy = new SortedSetValue();
        copy.allocateLike(this);
        if (packed != null) {
            copy.packed = packed.copy(copy);
        } else {
            copy.indexed = indexed().copy(copy.memory());
        }
        return copy;
    }

    @Override
    public SortedSetValue successor() {
        if (packed != null) {
            return copy();
        }
        SortedSetValue next = new SortedSetValue();
        next.inheritMemory(this);
        next.indexed = indexed().successor();
        return next;
    }

    @Override
    public ValueType type() {
        return ValueType.ZSET;
    }

    @Override
    public String encoding() {
        return packed != null ? "listpack" : "skiplist";
    }

    @Override
    public long freeEffort() {
        return packed != null ? 1 : size();
    }

    @Override
    public long size() {
        PackedScores small = packed;
        return small != null ? small.count() : indexed().size();
    }

    @Override
    public long memoryBytes() {
        if (packed == null) {
            return OBJECT_BYTES + blobBytes() + indexed().heapBytes();
        }
        return (long) OBJECT_BYTES + Blob.OVERHEAD_BYTES + packed.data().length();
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        return packed != null ? packed.end() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return arrayOf(Objects.requireNonNull(packed).data(), packedBytes());
    }

    @Override
    protected int packedFormat() {
        return Objects.requireNonNull(packed).width();
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        if (packed == null) {
            packed = new PackedScores(this);
            indexed = null;
        }
        packed.adopt(array, format, elements, bytes);
        return 0;
    }

    @Override
    protected void leaveBuffer() {
        compact();
    }

    @Override
    public void compact() {
        if (packed != null) {
            packed.trim();
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        for (MemberCursor cursor = ranked(0, false); cursor.next(); ) {
            digest.member(cursor.blob(), cursor.at(), cursor.length(), cursor.score());
        }
    }
}
