package dev.vedette.store.type.table;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.HashDirectory;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Bucket}s of a {@link PackedTable}, indexed by the top bits of the key's hash (extendible hashing). A full
 * bucket splits and sparse siblings merge, so no command waits for a full rehash. The table extends this class to save an
 * object and a cache miss per value.
 */
abstract class BucketDirectory {

    static final int ENTRIES_MAX = 128;
    /** Sibling buckets merge at or below this combined entry count. */
    private static final int MERGED_ENTRIES_MAX = 48;

    private static final int DEPTH_MAX = 30;

    final BlobCollection owner;
    Bucket[] directory;
    /** Null until a field gets a TTL. */
    @Nullable
    ExpiryIndex expiries;

    private int globalDepth;
    /** The number of buckets that use all {@link #globalDepth} bits. */
    private int deepest = 1;

    private int buckets = 1;

    BucketDirectory(BlobCollection owner) {
        this.owner = owner;
        directory = new Bucket[] {new Bucket(0, BlobCollection.EMPTY, 0)};
    }

    /** Shares or copies the buckets of another directory. */
    BucketDirectory(BlobCollection owner, BucketDirectory other, boolean share) {
        this.owner = owner;
        directory = other.directory.clone();
        expiries = other.expiries == null ? null : new ExpiryIndex(other.expiries);
        globalDepth = other.globalDepth;
        deepest = other.deepest;
        buckets = other.buckets;
        // No pin protects a wrapper, which only a lone bucket can have.
        if (!share || directory[0].data().isWrapper()) {
            for (int i = 0; i < directory.length; i = after(i)) {
                Bucket bucket = directory[i];
                Blob data = owner.copyOf(bucket.data(), bucket.data().length());
                fill(i, new Bucket(bucket.depth, data, bucket.count()));
            }
        }
    }

    /** Returns the memory besides the owner's blobs. */
    final long directoryBytes() {
        return 4L * directory.length
                + (long) Bucket.OBJECT_BYTES * buckets
                + BlobCollection.wrapperBytes(directory[0].data())
                + (expiries == null ? 0 : expiries.heapBytes());
    }

    final Bucket bucket(long hash) {
        return directory[HashDirectory.index(hash, globalDepth)];
    }

    final Bucket writableBucket(long hash) {
        Bucket bucket = bucket(hash);
        if (bucket.data().isFrozen()) {
            bucket = bucket.writable();
            fill(position(hash, bucket), bucket);
        }
        return bucket;
    }

    /** Returns a random bucket, weighted by entry count. The table must not be empty. */
    final Bucket randomBucket() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        while (globalDepth > 0) {
            Bucket bucket = directory[random.nextInt(directory.length)];
            // Compensate for buckets that appear several times in the directory.
            if (random.nextLong((long) ENTRIES_MAX * span(bucket)) < bucket.count()) {
                return bucket;
            }
        }
        return directory[0];
    }

    /** Returns the first position of the next bucket, given the first position of a bucket. */
    final int after(int position) {
        return position + span(directory[position]);
    }

    /** Returns the number of positions that point to the bucket. */
    private int span(Bucket bucket) {
        return 1 << (globalDepth - bucket.depth);
    }

    /** Returns the first position of the bucket for this hash. */
    private int position(long hash, Bucket bucket) {
        return HashDirectory.index(hash, globalDepth) & -span(bucket);
    }

    private void fill(int position, Bucket bucket) {
        Arrays.fill(directory, position, position + span(bucket), bucket);
    }

    /** Enters the result of a split or merge. */
    private void install(long hash, Bucket bucket) {
        fill(position(hash, bucket), bucket);
        if (expiries != null) {
            expiries.set(position(hash, bucket), bucket.earliestDeadline(Long.MIN_VALUE));
        }
    }

    /** Records that an entry's expiry time has changed in its bucket. Either time may be -1. */
    final void expiryChanged(long hash, Bucket bucket, long before, long after) {
        if (before != after) {
            if (expiries == null) {
                expiries = new ExpiryIndex(directory.length);
            }
            expiries.changed(position(hash, bucket), bucket, before, after);
        }
    }

    final void splitIfFull(long hash, Bucket full) {
        if (full.count() <= ENTRIES_MAX) {
            return;
        }
        if (full.depth == globalDepth) {
            replaceDirectory(HashDirectory.doubled(directory, DEPTH_MAX));
        }
        long bit = Long.MIN_VALUE >>> full.depth;
        int[] prefixes = full.hashPrefixes();
        Bucket low = full.half(owner, prefixes, false);
        Bucket high = full.half(owner, prefixes, true);
        install(hash & ~bit, low);
        install(hash | bit, high);
        BlobCollection.free(full.data());
        buckets++;
        if (low.depth == globalDepth) {
            deepest += 2;
        }
        splitIfFull(hash & ~bit, low);
        splitIfFull(hash | bit, high);
    }

    /** Merges a bucket with its sibling, whose prefix differs in the last bit, and repeats while both are sparse. */
    final void mergeIfSparse(long hash, Bucket bucket) {
        if (bucket.depth == 0 || bucket.count() > MERGED_ENTRIES_MAX) {
            return;
        }
        long bit = Long.MIN_VALUE >>> bucket.depth - 1;
        Bucket sibling = bucket(hash ^ bit);
        if (sibling.depth != bucket.depth || bucket.count() + sibling.count() > MERGED_ENTRIES_MAX) {
            return;
        }
        Bucket both = bucket.merged(owner, sibling);
        if (expiries != null) {
            expiries.set(position(hash | bit, bucket), ExpiryIndex.NEVER);
        }
        install(hash, both);
        bucket.data().free();
        sibling.data().free();
        buckets--;
        if (bucket.depth == globalDepth) {
            deepest -= 2;
            if (deepest == 0) {
                halveDirectory();
            }
        }
        mergeIfSparse(hash, both);
    }

    private void halveDirectory() {
        Bucket[] halved = new Bucket[directory.length / 2];
        Arrays.setAll(halved, i -> directory[2 * i]);
        replaceDirectory(halved);
        for (Bucket bucket : halved) {
            deepest += bucket.depth == globalDepth ? 1 : 0;
        }
    }

    private void replaceDirectory(Bucket[] resized) {
        directory = resized;
        globalDepth = Integer.numberOfTrailingZeros(resized.length);
        deepest = 0;
        if (expiries != null) {
            expiries.resize(resized.length);
        }
    }
}
