package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.KeyHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates members and scores for ZUNION and related commands, then produces a sorted set or a sorted reply.
 *
 * <p>Each member is stored as one array, called an <em>element</em>. Access it only through {@link ScoreTree}. A sorted set built from this object takes ownership of the elements.
 */
final class ScoredMembers {

    private final MemberTable table;

    /** Creates an empty accumulator, presized for {@code sizeHint} members. */
    public ScoredMembers(int sizeHint) {
        table = new MemberTable(sizeHint);
    }

    /** Returns the number of members. */
    public int size() {
        return table.size();
    }

    /** Returns the member's element, or null. */
    public byte @Nullable [] find(byte[] array, int offset, int length) {
        return table.find(KeyHash.of(array, offset, length), array, offset, length);
    }

    /** Adds a member, which must not be present. */
    public void add(byte[] array, int offset, int length, double score) {
        table.insert(KeyHash.of(array, offset, length), ScoreTree.element(score, array, offset, length));
    }

    /** Removes the member if it is present. */
    public void remove(byte[] array, int offset, int length) {
        table.remove(KeyHash.of(array, offset, length), array, offset, length);
    }

    /** Returns the elements in ascending order of (score, member). */
    public byte[][] sorted() {
        byte[][] all = new byte[table.size()][];
        MemberTable.Walk walk = table.walk();
        for (int i = 0; i < all.length; i++) {
            byte[] element = walk.next();
            if (element == null) {
                throw new IllegalStateException("the table has fewer members than its recorded size");
            }
            all[i] = element;
        }
        Arrays.sort(all, ScoredMembers::compare);
        return all;
    }

    private static int compare(byte[] a, byte[] b) {
        double scoreA = ScoreTree.score(a);
        double scoreB = ScoreTree.score(b);
        // Not Double.compare: 0 and -0 are the same score.
        if (scoreA < scoreB) {
            return -1;
        }
        return scoreA > scoreB ? 1 : ScoreTree.compareMembers(a, b);
    }

    /**
     * Builds a sorted set in the encoding that its size requires. This object must not be used afterwards.
     *
     * @param entriesMax the value of zset-max-listpack-entries
     * @param memberBytesMax the value of zset-max-listpack-value
     */
    public SortedSetValue toValue(int entriesMax, int memberBytesMax) {
        byte[][] sorted = sorted();
        boolean packed = sorted.length <= entriesMax;
        for (int i = 0; packed && i < sorted.length; i++) {
            packed = sorted[i].length - ScoreTree.HEADER <= memberBytesMax;
        }
        if (packed) {
            PackedScores scores = new PackedScores();
            for (byte[] element : sorted) {
                scores.append(ScoreTree.score(element), element, ScoreTree.HEADER, element.length - ScoreTree.HEADER);
            }
            return new SortedSetValue(scores, null, null);
        }
        ScoreTree tree = new ScoreTree();
        for (byte[] element : sorted) {
            tree.insert(element);
        }
        return new SortedSetValue(null, table, tree);
    }
}
