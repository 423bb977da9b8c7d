package dev.vedette.store.persistence.snapshot;

import dev.vedette.keyspace.KeyHash;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates a list or a large collection without building it: estimates its memory and looks for duplicate members. As
 * with keys, fingerprints find suspects and a second pass compares them.
 */
final class UnbuiltCollection {

    private final byte[] name;
    private final @Nullable String duplicate;
    private final Set<Long> suspects;
    private final boolean comparesNames;
    private final KeyFingerprints prints = new KeyFingerprints();
    private final Set<ByteBuffer> members = new HashSet<>();
    private long bytes;

    /**
     * @param name the collection's key
     * @param duplicate the error message for a duplicate member, or null for a list
     * @param suspects hashes of suspected duplicates; filled in the first pass and used in the second
     * @param comparesNames whether this is the second pass
     */
    UnbuiltCollection(byte[] name, @Nullable String duplicate, Set<Long> suspects, boolean comparesNames) {
        this.name = name;
        this.duplicate = duplicate;
        this.suspects = suspects;
        this.comparesNames = comparesNames;
    }

    byte[] name() {
        return name;
    }

    /** Returns the estimated memory that the collection would need. */
    long memoryBytes() {
        return bytes;
    }

    /** @param more the member's additional bytes: its value or score, and its share of the data structure */
    void add(byte[] member, int length, int more) throws IOException {
        bytes += (long) length + more;
        if (duplicate == null) {
            return;
        }
        long hash = KeyHash.of(member, 0, length);
        if (!comparesNames) {
            if (prints.seen(hash)) {
                suspects.add(hash);
            }
        } else if (suspects.contains(hash) && !members.add(ByteBuffer.wrap(Arrays.copyOf(member, length)))) {
            throw RdbFormatException.corrupt(duplicate);
        }
    }
}
