package dev.vedette.store.keyspace.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Where a bucket reads ahead. {@link PackedTableTest} has the rest. */
class BucketTest {

    private static final byte[] KEY = {'k'};

    private final Bucket bucket = new Bucket(0, this, 0, 0);

    @Test
    void readsAheadWhereTheEntryIsOrANewOneWouldGo() {
        for (int index = 0; index < 40; index++) {
            long hash = 2L * index + 2;
            assertEquals(bucket.usedBytes(), bucket.likelyPlace(hash));
            bucket.trim();
            bucket.warmEntry(bucket.likelyPlace(hash));

            int length = index % 5 == 4 ? Bucket.INLINE_BYTES_MAX : index;
            bucket.add(hash, KEY, 0, KEY.length, new byte[length], 0, length);
            if (length == Bucket.INLINE_BYTES_MAX) {
                assertEquals(KEY.length, bucket.warmEntry(bucket.likelyPlace(hash)));
            } else {
                assertEquals(bucket.keyOffset(index) - 1, bucket.likelyPlace(hash));
            }
        }
    }
}
