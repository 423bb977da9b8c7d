package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.PackableValue;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A Redis sorted set, in ascending order of (score, member). Members compare as unsigned bytes. Scores are never NaN,
 * and 0 equals -0.
 *
 * <p>A small set is packed into one array (encoding {@code listpack}). A large set, or one with a long member, is a
 * hash table and a counted B+-tree over the same elements; it reports Redis's encoding name {@code skiplist}. A set is
 * never converted back to the packed form.
 */
public final class SortedSetValue extends PackableValue {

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

    private @Nullable PackedScores packed;
    private @Nullable MemberTable table;
    private @Nullable ScoreTree tree;
    private double resultScore;

    SortedSetValue(@Nullable PackedScores packed, @Nullable MemberTable table, @Nullable ScoreTree tree) {
        this.packed = packed;
        this.table = table;
        this.tree = tree;
    }

    /**
     * Creates an empty sorted set in the encoding that its first member needs.
     *
     * @param entriesMax the value of zset-max-listpack-entries
     * @param memberBytesMax the value of zset-max-listpack-value
     */
    public static SortedSetValue forMember(int length, int entriesMax, int memberBytesMax) {
        return entriesMax == 0 || length > memberBytesMax
                ? new SortedSetValue(null, new MemberTable(1), new ScoreTree())
                : new SortedSetValue(new PackedScores(), null, null);
    }

    @Override
    public boolean isWorthPrefetching() {
        MemberTable large = table;
        return large != null && large.size() >= Database.PREFETCH_SIZE_MIN;
    }

    @Override
    public @Nullable ElementGroup groupToPrefetch(long hash) {
        MemberTable large = table;
        return large == null ? null : large.group(hash);
    }

    /** Returns a deep copy with the same encoding. */
    @Override
    public SortedSetValue copy() {
        PackedScores small = packed;
        if (small != null) {
            return new SortedSetValue(small.copy(), null, null);
        }
        MemberTable members = new MemberTable(table().size());
        ScoreTree order = new ScoreTree();
        Ranked all = ranked(0, false);
        while (all.next()) {
            byte[] element = ScoreTree.element(all.score, all.array, all.offset, all.length);
            members.insert(MemberTable.hashOf(element), element);
            order.insert(element);
        }
        return new SortedSetValue(null, members, order);
    }

    private MemberTable table() {
        MemberTable members = table;
        if (members == null) {
            throw new IllegalStateException("a packed sorted set has no table");
        }
        return members;
    }

    private ScoreTree tree() {
        ScoreTree order = tree;
        if (order == null) {
            throw new IllegalStateException("a packed sorted set has no tree");
        }
        return order;
    }

    // ------------------------------------------------------------------ by member

    /** Returns the member's score, or NaN if it is not present. */
    public double score(byte[] array, int offset, int length) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            return at < 0 ? Double.NaN : small.score(at);
        }
        byte[] element = table().find(KeyHash.of(array, offset, length), array, offset, length);
        return element == null ? Double.NaN : ScoreTree.score(element);
    }

    /** Returns the member's zero-based rank, or -1 if it is not present. */
    public int rank(byte[] array, int offset, int length) {
        PackedScores small = packed;
        if (small != null) {
            int at = small.find(array, offset, length);
            return at < 0 ? -1 : small.rankOf(at);
        }
        byte[] element = table().find(KeyHash.of(array, offset, length), array, offset, length);
        return element == null ? -1 : tree().rank(element);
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
        MemberTable members = table();
        long hash = KeyHash.of(array, offset, length);
        byte[] element = members.find(hash, array, offset, length);
        if (element != null) {
            Outcome outcome = decide(ScoreTree.score(element), score, options);
            if (outcome == Outcome.UPDATED) {
                setScore(members, hash, element);
            }
            return outcome;
        }
        if ((options & XX) != 0) {
            return Outcome.REFUSED;
        }
        element = ScoreTree.element(score, array, offset, length);
        members.insert(hash, element);
        tree().insert(element);
        resultScore = score;
        return Outcome.ADDED;
    }

    private void setScore(MemberTable members, long hash, byte[] element) {
        if (members.mayWrite(hash)) {
            tree().move(element, resultScore);
            return;
        }
        byte[] replacement =
                ScoreTree.element(resultScore, element, ScoreTree.HEADER, element.length - ScoreTree.HEADER);
        members.replace(hash, replacement);
        tree().remove(element);
        tree().insert(replacement);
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
        MemberTable members = new MemberTable(small.count() + 1);
        ScoreTree order = new ScoreTree();
        for (int at = 0; at < small.end(); at = small.after(at)) {
            byte[] element =
                    ScoreTree.element(small.score(at), small.data(), small.memberOffset(at), small.memberLength(at));
            members.insert(MemberTable.hashOf(element), element);
            order.insert(element);
        }
        packed = null;
        table = members;
        tree = order;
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
        byte[] element = table().remove(KeyHash.of(array, offset, length), array, offset, length);
        if (element == null) {
            return false;
        }
        tree().remove(element);
        return true;
    }

    // ------------------------------------------------------------------ by order

    /** Returns the number of members with a lower score, including equal scores if {@code orEqual} is set. */
    public int countBelow(double score, boolean orEqual) {
        PackedScores small = packed;
        if (small != null) {
            int before = 0;
            for (int at = 0; at < small.end(); at = small.after(at)) {
                double other = small.score(at);
                if (!(other < score || orEqual && other == score)) {
                    break;
                }
                before++;
            }
            return before;
        }
        return tree().countBefore((other, array, offset, length) -> other < score || orEqual && other == score);
    }

    /**
     * Returns the number of members that sort before {@code bound}, including an equal one if {@code orEqual} is set.
     * The result is meaningful only if all members have the same score.
     */
    public int countBelow(byte[] bound, boolean orEqual) {
        PackedScores small = packed;
        if (small != null) {
            int before = 0;
            int at = 0;
            while (at < small.end()) {
                int next = small.after(at);
                int order = Arrays.compareUnsigned(small.data(), small.memberOffset(at), next, bound, 0, bound.length);
                if (!(order < 0 || orEqual && order == 0)) {
                    break;
                }
                before++;
                at = next;
            }
            return before;
        }
        return tree().countBefore((score, array, offset, length) -> {
            int order = Arrays.compareUnsigned(array, offset, offset + length, bound, 0, bound.length);
            return order < 0 || orEqual && order == 0;
        });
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
        for (int i = from; i < to; i++) {
            byte[] element = tree().at(from);
            tree().remove(element);
            table().remove(MemberTable.hashOf(element), element, ScoreTree.HEADER, element.length - ScoreTree.HEADER);
        }
    }

    /**
     * Iterates over the members in ascending or descending order from a given rank. Any write to the set invalidates
     * it.
     */
    public final class Ranked {
        private final boolean down;
        private int left;
        private byte[] array = NONE;
        private int offset;
        private int length;
        private double score;
        // Packed form: the offset of the next pair or, when descending, the offsets of all pairs.
        private int at;
        private int @Nullable [] starts;
        // Tree form: the position of the next element.
        private ScoreTree.@Nullable Leaf leaf;
        private int index;

        private Ranked(int rank, boolean down) {
            this.down = down;
            PackedScores small = packed;
            int size = (int) size();
            this.left = down ? rank + 1 : size - rank;
            if (left <= 0 || rank < 0) {
                left = 0;
                return;
            }
            if (small == null) {
                ScoreTree.Position position = tree().select(rank);
                leaf = position.leaf();
                index = position.index();
            } else if (down) {
                int[] offsets = new int[left];
                for (int i = 0; i < left; i++) {
                    offsets[i] = at;
                    at = small.after(at);
                }
                starts = offsets;
                array = small.data();
            } else {
                at = small.seek(rank);
                array = small.data();
            }
        }

        /** Advances to the next member. Returns false at the end. */
        public boolean next() {
            if (left == 0) {
                return false;
            }
            left--;
            PackedScores small = packed;
            if (small != null) {
                int[] offsets = starts;
                int pair = offsets == null ? at : offsets[left];
                score = small.score(pair);
                offset = small.memberOffset(pair);
                length = small.memberLength(pair);
                at = offset + length;
                return true;
            }
            ScoreTree.Leaf here = leaf;
            if (here == null) {
                throw new IllegalStateException("the score tree has fewer elements than the sorted set");
            }
            score = here.scores[index];
            array = here.element(index);
            offset = ScoreTree.HEADER;
            length = array.length - ScoreTree.HEADER;
            if (down) {
                if (--index < 0) {
                    leaf = here.previous;
                    index = leaf == null ? 0 : leaf.count() - 1;
                }
            } else if (++index == here.count()) {
                leaf = here.next;
                index = 0;
            }
            return true;
        }

        /** Returns the read-only array that holds the current member. */
        public byte[] array() {
            return array;
        }

        /** Returns the member's offset in {@link #array}. */
        public int offset() {
            return offset;
        }

        /** Returns the member's length in bytes. */
        public int length() {
            return length;
        }

        /** Returns a copy of the member. */
        public byte[] member() {
            return Arrays.copyOfRange(array, offset, offset + length);
        }

        public double score() {
            return score;
        }
    }

    private static final byte[] NONE = new byte[0];

    /** Returns an iterator that starts at the rank, in descending order if {@code down} is set. */
    public Ranked ranked(int rank, boolean down) {
        return new Ranked(rank, down);
    }

    /** Returns an iterator that is positioned on the member with the rank. */
    Ranked at(int rank) {
        Ranked member = ranked(rank, false);
        member.next();
        return member;
    }

    /** Visits every member: in descending order for a packed set, otherwise in no particular order. */
    public void forEach(ScoredMemberVisitor visitor) {
        if (packed != null) {
            Ranked all = ranked((int) size() - 1, true);
            while (all.next()) {
                visitor.member(all.array, all.offset, all.length, all.score);
            }
            return;
        }
        MemberTable.Walk walk = table().walk();
        for (byte[] element = walk.next(); element != null; element = walk.next()) {
            visitor.member(element, ScoreTree.HEADER, element.length - ScoreTree.HEADER, ScoreTree.score(element));
        }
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
            Ranked all = ranked(0, false);
            while (all.next()) {
                visitor.member(all.array, all.offset, all.length, all.score);
            }
            return 0;
        }
        return table().scan(
                        cursor,
                        count,
                        element -> visitor.member(
                                element,
                                ScoreTree.HEADER,
                                element.length - ScoreTree.HEADER,
                                ScoreTree.score(element)));
    }

    // ------------------------------------------------------------------ Value methods

    /**
     * Shares the member table copy-on-write and moves the tree to the successor. Afterwards this set supports only
     * {@link #forEach}, {@link #score} and {@link #size}.
     */
    @Override
    public SortedSetValue successor() {
        PackedScores small = packed;
        if (small != null) {
            return new SortedSetValue(small.copy(), null, null);
        }
        SortedSetValue successor = new SortedSetValue(null, table().copy(), tree());
        tree = null;
        return successor;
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
        return small != null ? small.count() : table().size();
    }

    /** Tree overhead per element, assuming that leaves are two thirds full. */
    private static final long TREE_BYTES_PER_ELEMENT = 19;

    /** The size of a tree with one leaf. Leaves are allocated at full capacity. */
    private static final long TREE_BYTES_MIN = 880;

    @Override
    public long memoryBytes() {
        PackedScores small = packed;
        return 40
                + (small != null
                        ? 24 + 16 + small.capacityBytes()
                        : table().memoryBytes() + Math.max(TREE_BYTES_MIN, TREE_BYTES_PER_ELEMENT * table().size()));
    }

    // ------------------------------------------------------------------ cell storage

    @Override
    protected int packedBytes() {
        return packed != null ? packed.end() : NOT_PACKED;
    }

    @Override
    protected byte[] packedArray() {
        return Objects.requireNonNull(packed).data();
    }

    @Override
    protected int packedFormat() {
        return Objects.requireNonNull(packed).width();
    }

    @Override
    protected int unpack(byte[] array, int format, int elements, int bytes) {
        if (packed == null) {
            packed = new PackedScores();
            table = null;
            tree = null;
        }
        packed.adopt(array, format, elements, bytes, isBorrowed());
        return 0;
    }

    @Override
    protected void leaveBuffer() {
        if (packed != null) {
            packed = packed.copy();
        }
    }

    @Override
    public void digest(ValueDigest digest) {
        for (Ranked at = ranked(0, false); at.next(); ) {
            digest.member(at.array(), at.offset(), at.length(), at.score());
        }
    }
}
