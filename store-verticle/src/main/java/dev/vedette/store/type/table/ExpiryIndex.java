package dev.vedette.store.type.table;

import dev.vedette.keyspace.ValueFeature;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Finds the buckets of a {@link PackedTable} whose fields expire first. It is a tournament tree with one leaf per directory
 * position. A bucket's first position holds its earliest expiry time, and each inner node the minimum of its two children.
 */
final class ExpiryIndex {

    static final long NEVER = Long.MAX_VALUE;

    /** The root is at index 1, and the leaves are the second half. */
    private long[] tree;
    /** The number of times that Redis cannot load from a dump. */
    private long farTimes;

    ExpiryIndex(int positions) {
        tree = new long[2 * positions];
        Arrays.fill(tree, NEVER);
    }

    ExpiryIndex(ExpiryIndex other) {
        tree = other.tree.clone();
        farTimes = other.farTimes;
    }

    /** Returns the sort key of an expiry time. Only -1, for no TTL, becomes {@link #NEVER}. */
    static long deadline(long expireAtMillis) {
        return expireAtMillis == -1 ? NEVER : Math.min(expireAtMillis, NEVER - 1);
    }

    long earliestMillis() {
        return tree[1];
    }

    boolean hasFarTimes() {
        return farTimes > 0;
    }

    long heapBytes() {
        return 40 + 8L * tree.length;
    }

    /** Records that the expiry time of an entry has changed. Either time may be -1. */
    void changed(int position, Bucket bucket, long before, long after) {
        farTimes += far(after) - far(before);
        long earliest = tree[tree.length / 2 + position];
        if (deadline(after) <= earliest) {
            set(position, deadline(after));
        } else if (deadline(before) == earliest) {
            set(position, bucket.earliestDeadline(earliest));
        }
    }

    private static int far(long millis) {
        return millis > ValueFeature.LOADABLE_FIELD_EXPIRY_MAX_MILLIS ? 1 : 0;
    }

    void set(int position, long deadline) {
        long minimum = deadline;
        for (int node = tree.length / 2 + position; node > 0 && tree[node] != minimum; node /= 2) {
            tree[node] = minimum;
            minimum = Math.min(minimum, tree[node ^ 1]);
        }
    }

    /** Returns the position of the bucket that has {@link #earliestMillis}. */
    int earliestPosition() {
        int node = 1;
        while (node < tree.length / 2) {
            node = tree[2 * node] == tree[node] ? 2 * node : 2 * node + 1;
        }
        return node - tree.length / 2;
    }

    /** Visits the positions of the buckets with expired entries. Returns the earliest time in all other buckets. */
    long forEachDue(long nowMillis, IntConsumer visitor) {
        return forEachDue(1, nowMillis, visitor);
    }

    private long forEachDue(int node, long nowMillis, IntConsumer visitor) {
        if (tree[node] == NEVER || tree[node] > nowMillis) {
            return tree[node];
        }
        if (node >= tree.length / 2) {
            visitor.accept(node - tree.length / 2);
            return NEVER;
        }
        return Math.min(forEachDue(2 * node, nowMillis, visitor), forEachDue(2 * node + 1, nowMillis, visitor));
    }

    /** Adds or drops the lowest level, after the directory has doubled or halved. */
    void resize(int positions) {
        int before = tree.length;
        tree = Arrays.copyOf(tree, 2 * positions);
        for (int node = before; node < tree.length; node++) {
            tree[node] = node % 2 == 0 ? tree[node / 2] : NEVER;
        }
    }
}
