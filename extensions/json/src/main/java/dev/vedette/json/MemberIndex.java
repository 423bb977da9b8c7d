package dev.vedette.json;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash index from a large object's member names to the ordinals of their chunks, at four bytes per member.
 * A slot holds an ordinal and a fingerprint of the name. An update copies one bucket, one page and the page list.
 */
final class MemberIndex {

    private static final int FINGERPRINT_BITS = 9;
    private static final int FINGERPRINT_MASK = (1 << FINGERPRINT_BITS) - 1;
    private static final int PAGE_BUCKETS = 64;
    /** The average number of slots per bucket after a build. */
    private static final int LOAD = 40;

    private static final int OBJECT_BYTES = 32;

    private final int[][][] pages;
    private final int buckets;
    final long memoryBytes;

    private MemberIndex(int[][][] pages, int buckets, long memoryBytes) {
        this.pages = pages;
        this.buckets = buckets;
        this.memoryBytes = memoryBytes;
    }

    static MemberIndex of(Rope members) {
        int buckets = members.entries / LOAD + 1;
        int[] slots = new int[members.entries];
        int[] bucketOf = new int[members.entries];
        int[] sizes = new int[buckets];
        for (int ordinal = 0, i = 0; ordinal < members.chunks; ordinal++) {
            for (Cursor member = new Cursor(members.byOrdinal(ordinal).chunk(), true, 0); member.next(); i++) {
                long hash = member.name().hash();
                slots[i] = slot(hash, ordinal);
                bucketOf[i] = bucketNumber(hash, buckets);
                sizes[bucketOf[i]]++;
            }
        }
        int[][][] pages = new int[Math.ceilDiv(buckets, PAGE_BUCKETS)][][];
        long memory = OBJECT_BYTES + Node.arrayBytes(4L * pages.length);
        for (int page = 0; page < pages.length; page++) {
            pages[page] = new int[Math.min(PAGE_BUCKETS, buckets - page * PAGE_BUCKETS)][];
            memory += Node.arrayBytes(4L * pages[page].length);
            for (int i = 0; i < pages[page].length; i++) {
                pages[page][i] = new int[sizes[page * PAGE_BUCKETS + i]];
                memory += bucketBytes(pages[page][i]);
            }
        }
        MemberIndex index = new MemberIndex(pages, buckets, memory);
        for (int i = 0; i < slots.length; i++) {
            index.bucket(bucketOf[i])[--sizes[bucketOf[i]]] = slots[i];
        }
        return index;
    }

    /** Counts the average padding, so that the total does not depend on the process's hash seed. */
    private static long bucketBytes(int[] bucket) {
        return 18 + 4L * bucket.length;
    }

    private static int slot(long hash, int ordinal) {
        return (ordinal << FINGERPRINT_BITS) | ((int) hash & FINGERPRINT_MASK);
    }

    private static int bucketNumber(long hash, int buckets) {
        return (int) (((hash >>> 32) * buckets) >>> 32);
    }

    private int[] bucket(int number) {
        return pages[number / PAGE_BUCKETS][number % PAGE_BUCKETS];
    }

    /** Returns whether the index must be rebuilt to serve this many members efficiently. */
    boolean isOverloaded(int members) {
        return members > 3L * LOAD * buckets;
    }

    /** Returns a cursor at the member with this name, or null. */
    @Nullable
    Cursor find(Rope members, Packed name) {
        long hash = name.hash();
        for (int slot : bucket(bucketNumber(hash, buckets))) {
            if (((slot ^ (int) hash) & FINGERPRINT_MASK) == 0) {
                Rope.Found found = members.byOrdinal(slot >>> FINGERPRINT_BITS);
                Cursor member = new Cursor(found.chunk(), true, found.firstPosition());
                if (member.advanceTo(name)) {
                    return member;
                }
            }
        }
        return null;
    }

    MemberIndex with(Packed name, int ordinal) {
        long hash = name.hash();
        int number = bucketNumber(hash, buckets);
        int[] bucket = Arrays.copyOf(bucket(number), bucket(number).length + 1);
        bucket[bucket.length - 1] = slot(hash, ordinal);
        return withBucket(number, bucket);
    }

    MemberIndex without(Packed name, int ordinal) {
        long hash = name.hash();
        int number = bucketNumber(hash, buckets);
        int[] old = bucket(number);
        int[] bucket = Arrays.copyOf(old, old.length - 1);
        for (int i = 0; i < bucket.length; i++) {
            if (bucket[i] == slot(hash, ordinal)) {
                bucket[i] = old[bucket.length];
                break;
            }
        }
        return withBucket(number, bucket);
    }

    private MemberIndex withBucket(int number, int[] bucket) {
        int[][][] copy = pages.clone();
        copy[number / PAGE_BUCKETS] = pages[number / PAGE_BUCKETS].clone();
        copy[number / PAGE_BUCKETS][number % PAGE_BUCKETS] = bucket;
        return new MemberIndex(copy, buckets, memoryBytes + bucketBytes(bucket) - bucketBytes(bucket(number)));
    }
}
