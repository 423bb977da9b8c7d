package dev.vedette.store.snapshot;

import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A list, or a collection too large to be built for a check: what it would take, and whether a member comes twice.
 *
 * <p>As for keys, a few bytes tell that a member may have come before; the names are compared in a second reading.
 */
final class UnbuiltCollection {

    private final byte[] name;
    private final @Nullable String duplicate;
    private final Set<Long> suspects;
    private final boolean comparesNames;
    private final KeyPrints prints = new KeyPrints();
    private final Set<ByteBuffer> members = new HashSet<>();
    private long bytes;

    /**
     * @param name the collection's key
     * @param duplicate what is wrong when a member comes twice; null for a list
     * @param suspects hashes of what may have come twice; added to in the first reading, used in the second
     * @param comparesNames whether this is the second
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

    /** About how much memory it takes. */
    long memoryBytes() {
        return bytes;
    }

    /** A member, and how many bytes belong to it: a field's value, a score, its share of the structure. */
    void add(byte[] member, int more) throws IOException {
        bytes += (long) member.length + more;
        if (duplicate == null) {
            return;
        }
        long hash = KeyHash.of(member, 0, member.length);
        if (!comparesNames) {
            if (prints.seen(hash)) {
                suspects.add(hash);
            }
        } else if (suspects.contains(hash) && !members.add(ByteBuffer.wrap(member))) {
            throw RdbFormatException.corrupt(duplicate);
        }
    }
}
