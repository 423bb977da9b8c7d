package dev.vedette.store.type.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

/** Tests a bucket's prefetching and growth. {@link PackedTableTest} covers the rest. */
class BucketTest {

    private static final byte[] KEY = {'k'};

    private final Bucket bucket = new Bucket(0, this, 0, 0);

    @Test
    void inALargeTableHalfABucketOfShortEntriesFillsWithoutACopy() {
        byte[] value = new byte[14];
        Bucket half = new Bucket(16, this, 32, 32 * (1 + KEY.length + value.length));
        byte[] array = half.data();
        for (int hash = 0; hash < 64; hash++) {
            half.add(hash, KEY, 0, KEY.length, value, 0, value.length);
            if (hash >= 32) {
                half.shrinkIfSparse();
            }
        }
        assertSame(array, half.data());
    }

    @Test
    void readsAheadWhereTheEntryIsOrANewOneWouldGo() {
        for (int index = 0; index < 40; index++) {
            long hash = 2L * index + 2;
            assertEquals(bucket.usedBytes(), bucket.likelyPosition(hash));
            bucket.trim();
            bucket.prefetchElement(bucket.likelyPosition(hash));

            int shortestLarge = Bucket.INLINE_BYTES_MAX - KEY.length;
            int length = index % 5 == 4 ? shortestLarge : index;
            bucket.add(hash, KEY, 0, KEY.length, new byte[length], 0, length);
            if (length == shortestLarge) {
                assertEquals(~index, bucket.likelyPosition(hash));
                bucket.prefetchElement(~index);
            } else {
                assertEquals(bucket.keyOffset(index) - 1, bucket.likelyPosition(hash));
            }
        }
    }
}
