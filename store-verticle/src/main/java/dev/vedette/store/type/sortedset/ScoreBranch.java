package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Blob;
import java.util.Arrays;

/** An inner node of a {@link ScoreTree}. For each child, it holds the number of entries and a copy of the first one. */
final class ScoreBranch {

    static final int CHILDREN_MAX = 64;

    /** Identifies the only tree that may modify this node. */
    final Object owner;
    /** Either branches or {@linkplain ScoreLeaf leaves}. */
    Object[] children;

    int[] sizes;
    double[] firstScores;
    int[] firstIds;
    int count;

    ScoreBranch(Object owner, int capacity) {
        this.owner = owner;
        children = new Object[capacity];
        sizes = new int[capacity];
        firstScores = new double[capacity];
        firstIds = new int[capacity];
    }

    /** Returns a new node with the children from index {@code from} on. */
    ScoreBranch tail(int from, Object newOwner) {
        ScoreBranch tail = new ScoreBranch(newOwner, count - from);
        tail.count = count - from;
        copyTo(from, tail, 0, tail.count);
        return tail;
    }

    /** Returns the number of entries in the children before this index. */
    int sizeBefore(int index) {
        int size = 0;
        for (int i = 0; i < index; i++) {
            size += sizes[i];
        }
        return size;
    }

    @SuppressWarnings("ReferenceEquality")
    void replace(int index, Object child) {
        // Usually unchanged, so skip the GC write barrier.
        if (children[index] != child) {
            children[index] = child;
        }
    }

    /** Updates the copy of a child's first entry. */
    void refreshFirst(int index) {
        if (children[index] instanceof ScoreBranch branch) {
            firstScores[index] = branch.firstScores[0];
            firstIds[index] = branch.firstIds[0];
        } else {
            firstScores[index] = ScoreLeaf.score((Blob) children[index], 0);
            firstIds[index] = ScoreLeaf.id((Blob) children[index], 0);
        }
    }

    void insert(int index, Object child, int size) {
        reserve(count + 1);
        copyTo(index, this, index + 1, count - index);
        count++;
        children[index] = child;
        sizes[index] = size;
        refreshFirst(index);
    }

    void append(ScoreBranch other) {
        reserve(count + other.count);
        other.copyTo(0, this, count, other.count);
        count += other.count;
    }

    void remove(int index) {
        copyTo(index + 1, this, index, count - index - 1);
        truncate(count - 1);
    }

    void truncate(int newCount) {
        Arrays.fill(children, newCount, count, null);
        count = newCount;
    }

    private void reserve(int needed) {
        if (needed > children.length) {
            int capacity = Math.min(CHILDREN_MAX, 2 * needed);
            children = Arrays.copyOf(children, capacity);
            sizes = Arrays.copyOf(sizes, capacity);
            firstScores = Arrays.copyOf(firstScores, capacity);
            firstIds = Arrays.copyOf(firstIds, capacity);
        }
    }

    private void copyTo(int from, ScoreBranch target, int to, int length) {
        System.arraycopy(children, from, target.children, to, length);
        System.arraycopy(sizes, from, target.sizes, to, length);
        System.arraycopy(firstScores, from, target.firstScores, to, length);
        System.arraycopy(firstIds, from, target.firstIds, to, length);
    }
}
