package dev.vedette.store.type.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.type.hash.HashValue;
import org.junit.jupiter.api.Test;

/** Tests a bucket's prefetching. {@link PackedTableTest} covers the rest. */
class BucketTest {

    @Test
    void prefetchesTheEntryOrThePositionOfANewOne() {
        HashValue owner = new HashValue();
        Bucket bucket = new Bucket(0, BlobCollection.EMPTY, 0);
        for (int index = 0; index < 40; index++) {
            long hash = 2L * index + 2;
            assertEquals(index, bucket.likelyPosition(hash));
            bucket.putInline(owner, index, hash, index, 40);
            bucket.trim(owner);
            assertEquals(index, bucket.likelyPosition(hash));
            // An entry starts with its key length, and its other bytes are zeros here.
            assertEquals(index, bucket.prefetchElement(index));
            assertEquals(0, bucket.prefetchElement(index + 1));
        }
    }
}
