package dev.vedette.store.type.sortedset;

import static dev.vedette.store.type.sortedset.ScoreBranch.CHILDREN_MAX;
import static dev.vedette.store.type.sortedset.ScoreLeaf.ENTRIES_MAX;
import static java.util.Objects.requireNonNull;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ValueMemory;
import org.jspecify.annotations.Nullable;

/**
 * The ordered index of a large sorted set: a counted B+-tree of (score, member ID), in ascending order of (score, member).
 * Searches read members only to break ties, so methods take the member's bytes besides its ID.
 *
 * <p>The leaves are blobs and the branches are heap objects. A {@link #successor} copies the path to each leaf that it
 * modifies, so leaves have no links to their neighbors.
 *
 * <p>No node but the root is empty. A node less than a third full merges with a sibling if the result is at most three
 * quarters full. Inserting in ascending or descending order fills the leaves completely.
 */
final class ScoreTree {

    /** The number of members that are prefetched together. */
    static final int PREFETCHED = 16;

    /** A leaf's share of the branches, which are about two thirds full. */
    private static final int BRANCH_BYTES_PER_LEAF = 32;

    private final ValueMemory memory;
    private final MemberPages members;
    private final Object token = new Object();
    private ScoreBranch root = new ScoreBranch(token, 1);
    private int size;
    private int leaves;

    /** A boundary in the sort order. {@code isAfter} is true for all entries before it, and false for the rest. */
    @FunctionalInterface
    interface Bound {
        boolean isAfter(double score, int id);
    }

    ScoreTree(ValueMemory memory, MemberPages members) {
        this.memory = memory;
        this.members = members;
    }

    private ScoreTree(ScoreTree other, ValueMemory memory, MemberPages members) {
        this(memory, members);
        root = other.root.tail(0, token);
        size = other.size;
        leaves = other.leaves;
    }

    /** Returns a copy that shares the nodes until it modifies them. */
    ScoreTree successor(MemberPages sameMembers) {
        return new ScoreTree(this, memory, sameMembers);
    }

    ScoreTree copy(ValueMemory to, MemberPages sameMembers) {
        ScoreTree copy = new ScoreTree(this, to, sameMembers);
        copy.copyChildren(copy.root);
        return copy;
    }

    private void copyChildren(ScoreBranch branch) {
        for (int i = 0; i < branch.count; i++) {
            if (branch.children[i] instanceof Blob leaf) {
                branch.replace(i, memory.copyOf(leaf, leaf.length()));
            } else {
                copyChildren(writableChild(branch, i));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private ScoreBranch writableChild(ScoreBranch parent, int index) {
        ScoreBranch child = (ScoreBranch) parent.children[index];
        if (child.owner != token) {
            child = child.tail(0, token);
            parent.replace(index, child);
        }
        return child;
    }

    long branchBytes() {
        return (long) BRANCH_BYTES_PER_LEAF * leaves;
    }

    // ------------------------------------------------------------------ searching

    /** Returns the index of the child whose range includes the entry. */
    private int childFor(ScoreBranch branch, double score, byte[] array, int offset, int length) {
        double[] scores = branch.firstScores;
        int low = 1;
        while (low < branch.count && scores[low] < score) {
            low++;
        }
        int high = low < branch.count && scores[low] == score ? branch.count : low;
        while (low < high) {
            int middle = low + high >>> 1;
            if (scores[middle] == score && members.compare(branch.firstIds[middle], array, offset, length) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Returns the index in the leaf at which a new entry belongs. */
    private int indexFor(Blob leaf, int count, double score, byte[] array, int offset, int length) {
        int low = ScoreLeaf.countBelow(leaf, count, score);
        int high = low < count && ScoreLeaf.score(leaf, low) == score ? count : low;
        while (low < high) {
            int middle = low + high >>> 1;
            if (ScoreLeaf.score(leaf, middle) == score
                    && members.compare(ScoreLeaf.id(leaf, middle), array, offset, length) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the rank of an entry that is present. */
    int rank(double score, int id, byte[] array, int offset, int length) {
        int rank = 0;
        ScoreBranch branch = root;
        while (true) {
            int child = childFor(branch, score, array, offset, length);
            rank += branch.sizeBefore(child);
            if (branch.children[child] instanceof Blob leaf) {
                return rank + ScoreLeaf.indexOf(leaf, branch.sizes[child], score, id);
            }
            branch = (ScoreBranch) branch.children[child];
        }
    }

    /** Returns the number of entries before the boundary. */
    int countBefore(Bound bound) {
        int before = 0;
        int count = size;
        Object node = root;
        while (count > 0 && node instanceof ScoreBranch branch) {
            int low = 1;
            int high = branch.count;
            while (low < high) {
                int middle = low + high >>> 1;
                if (bound.isAfter(branch.firstScores[middle], branch.firstIds[middle])) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            before += branch.sizeBefore(low - 1);
            count = branch.sizes[low - 1];
            node = branch.children[low - 1];
        }
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = low + high >>> 1;
            if (bound.isAfter(ScoreLeaf.score((Blob) node, middle), ScoreLeaf.id((Blob) node, middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return before + low;
    }

    /** Iterates from a rank. Neighbors in rank are scattered in memory, so it prefetches their bytes in batches. */
    final class Cursor extends MemberCursor {
        private final int step;
        private int nextRank;
        private @Nullable Blob leaf;
        private int index;
        /** The number of entries to visit in the leaf after the current one. */
        private int left;
        /** Starts at 1, because many commands read only one member. */
        private int prefetched = 1;

        @SuppressWarnings("UnusedVariable") // Stops the JIT from eliminating the loads.
        private int unusedSum;

        Cursor(int rank, boolean down) {
            nextRank = rank;
            step = down ? -1 : 1;
        }

        @Override
        public boolean next() {
            int id = nextId();
            if (id < 0) {
                return false;
            }
            if (size >= Database.PREFETCH_SIZE_MIN && prefetched-- == 0) {
                prefetch();
            }
            members.locate(id, this);
            return true;
        }

        /** Advances without locating the member. Returns its ID, or -1 at the end. */
        int nextId() {
            if (left > 0) {
                left--;
                index += step;
            } else if (nextRank >= 0 && nextRank < size) {
                descend();
            } else {
                return -1;
            }
            nextRank += step;
            return idAhead(0);
        }

        @Override
        public double score() {
            return ScoreLeaf.score(requireNonNull(leaf), index);
        }

        private int idAhead(int distance) {
            return ScoreLeaf.id(requireNonNull(leaf), index + distance * step);
        }

        private void descend() {
            int rank = nextRank;
            int count = size;
            Object node = root;
            while (node instanceof ScoreBranch branch) {
                int child = 0;
                while (rank >= branch.sizes[child]) {
                    rank -= branch.sizes[child++];
                }
                count = branch.sizes[child];
                node = branch.children[child];
            }
            leaf = (Blob) node;
            index = rank;
            left = step > 0 ? count - 1 - rank : rank;
        }

        private void prefetch() {
            prefetched = Math.min(left, PREFETCHED - 1);
            int sum = 0;
            for (int i = 0; i <= prefetched; i++) {
                sum += members.prefetchSlot(idAhead(i));
            }
            for (int i = 0; i <= prefetched; i++) {
                sum += members.hash(idAhead(i));
            }
            unusedSum = sum;
        }
    }

    // ------------------------------------------------------------------ inserting

    /** Inserts an entry that is not present. Splits full branches on the way down, so that no split propagates up. */
    void insert(double score, int id, byte[] array, int offset, int length) {
        if (size == 0) {
            root.insert(0, ScoreLeaf.insert(newLeaf(), 0, 0, score, id), 1);
        } else {
            if (root.count == CHILDREN_MAX) {
                ScoreBranch top = new ScoreBranch(token, 2);
                top.insert(0, root, size);
                root = top;
            }
            insert(root, true, score, id, array, offset, length);
        }
        size++;
    }

    private void insert(
            ScoreBranch branch, boolean rightmost, double score, int id, byte[] array, int offset, int length) {
        int child = childFor(branch, score, array, offset, length);
        if (branch.children[child] instanceof ScoreBranch below && below.count == CHILDREN_MAX) {
            splitBranch(branch, child);
            child = childFor(branch, score, array, offset, length);
        }
        boolean last = rightmost && child == branch.count - 1;
        if (branch.children[child] instanceof Blob leaf) {
            int index = indexFor(leaf, branch.sizes[child], score, array, offset, length);
            insertIntoLeaf(branch, child, index, last, score, id);
        } else {
            insert(writableChild(branch, child), last, score, id, array, offset, length);
            branch.sizes[child]++;
        }
        if (child == 0) {
            branch.refreshFirst(0);
        }
    }

    private void splitBranch(ScoreBranch parent, int child) {
        ScoreBranch left = writableChild(parent, child);
        ScoreBranch right = left.tail(CHILDREN_MAX / 2, token);
        left.truncate(CHILDREN_MAX / 2);
        int moved = right.sizeBefore(right.count);
        parent.sizes[child] -= moved;
        parent.insert(child + 1, right, moved);
    }

    private void insertIntoLeaf(ScoreBranch parent, int child, int index, boolean last, double score, int id) {
        Blob leaf = (Blob) parent.children[child];
        if (parent.sizes[child] < ENTRIES_MAX) {
            parent.replace(child, ScoreLeaf.insert(leaf, parent.sizes[child], index, score, id));
            parent.sizes[child]++;
        } else if (index == 0 || last && index == ENTRIES_MAX) {
            parent.insert(index == 0 ? child : child + 1, ScoreLeaf.insert(newLeaf(), 0, 0, score, id), 1);
        } else {
            int kept = ENTRIES_MAX / 2;
            Blob right = newLeaf();
            ScoreLeaf.copy(leaf, kept, right, 0, ENTRIES_MAX - kept);
            parent.sizes[child] = kept;
            parent.insert(child + 1, right, ENTRIES_MAX - kept);
            boolean low = index <= kept;
            insertIntoLeaf(parent, low ? child : child + 1, low ? index : index - kept, last, score, id);
        }
    }

    private Blob newLeaf() {
        leaves++;
        return memory.allocate(ScoreLeaf.bytesFor(Math.min(ENTRIES_MAX, members.size())));
    }

    // ------------------------------------------------------------------ removing

    /** Removes an entry that is present. Its member must still be stored. */
    void remove(double score, int id, byte[] array, int offset, int length) {
        remove(root, score, id, array, offset, length);
        shrinkRoot(1);
    }

    private void remove(ScoreBranch branch, double score, int id, byte[] array, int offset, int length) {
        int child = childFor(branch, score, array, offset, length);
        if (branch.children[child] instanceof Blob leaf) {
            int count = branch.sizes[child];
            branch.replace(child, ScoreLeaf.remove(leaf, count, ScoreLeaf.indexOf(leaf, count, score, id), 1));
        } else {
            remove(writableChild(branch, child), score, id, array, offset, length);
        }
        shrinkChild(branch, child, 1, branch.firstIds[child] == id);
    }

    /** Removes {@code count} entries from the rank on, without reading their members. */
    void removeRange(int rank, int count) {
        for (int left = count; left > 0; ) {
            int removed = removeFromOneLeaf(root, rank, left);
            shrinkRoot(removed);
            left -= removed;
        }
    }

    private int removeFromOneLeaf(ScoreBranch branch, int rank, int max) {
        int child = 0;
        while (rank >= branch.sizes[child]) {
            rank -= branch.sizes[child++];
        }
        int removed;
        if (branch.children[child] instanceof Blob leaf) {
            removed = Math.min(max, branch.sizes[child] - rank);
            branch.replace(child, ScoreLeaf.remove(leaf, branch.sizes[child], rank, removed));
        } else {
            removed = removeFromOneLeaf(writableChild(branch, child), rank, max);
        }
        shrinkChild(branch, child, removed, rank == 0);
        return removed;
    }

    private void shrinkRoot(int removed) {
        size -= removed;
        while (root.count == 1 && root.children[0] instanceof ScoreBranch) {
            root = writableChild(root, 0);
        }
        if (root.count == 1 && root.children[0] instanceof Blob leaf && leaf.length() > 3 * ScoreLeaf.bytesFor(size)) {
            root.replace(0, leaf.resized(ScoreLeaf.bytesFor(size)));
        }
    }

    private void shrinkChild(ScoreBranch parent, int child, int removed, boolean firstChanged) {
        parent.sizes[child] -= removed;
        if (parent.sizes[child] == 0) {
            removeChild(parent, child);
            return;
        }
        if (firstChanged) {
            parent.refreshFirst(child);
        }
        int max = parent.children[child] instanceof Blob ? ENTRIES_MAX : CHILDREN_MAX;
        int width = width(parent, child);
        if (width < max / 3) {
            if (child > 0 && width + width(parent, child - 1) <= max * 3 / 4) {
                mergeWithNext(parent, child - 1);
            } else if (child + 1 < parent.count && width + width(parent, child + 1) <= max * 3 / 4) {
                mergeWithNext(parent, child);
            }
        }
    }

    /** Returns the number of a branch's children, or of a leaf's entries. */
    private static int width(ScoreBranch parent, int child) {
        return parent.children[child] instanceof ScoreBranch branch ? branch.count : parent.sizes[child];
    }

    private void mergeWithNext(ScoreBranch parent, int child) {
        int moved = parent.sizes[child + 1];
        if (parent.children[child + 1] instanceof Blob right) {
            Blob left = ScoreLeaf.reserve((Blob) parent.children[child], parent.sizes[child] + moved);
            ScoreLeaf.copy(right, 0, left, parent.sizes[child], moved);
            parent.replace(child, left);
        } else {
            writableChild(parent, child).append((ScoreBranch) parent.children[child + 1]);
        }
        parent.sizes[child] += moved;
        removeChild(parent, child + 1);
    }

    private void removeChild(ScoreBranch parent, int child) {
        if (parent.children[child] instanceof Blob leaf) {
            leaf.free();
            leaves--;
        }
        parent.remove(child);
    }
}
