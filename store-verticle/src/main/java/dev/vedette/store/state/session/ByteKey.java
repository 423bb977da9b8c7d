package dev.vedette.store.state.session;

import dev.vedette.keyspace.KeyHash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * An immutable byte string for use as a map key, such as a channel name or a watched key.
 *
 * <p>Clients choose these names, so the hash is randomly seeded to resist hash flooding.
 */
public final class ByteKey {

    private final byte[] bytes;
    private final int hash;

    /** Takes ownership of the array, which must not be modified afterwards. */
    public ByteKey(byte[] bytes) {
        this.bytes = bytes;
        this.hash = (int) KeyHash.of(bytes, 0, bytes.length);
    }

    /** Returns the bytes, which must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the approximate heap size. */
    public long heldBytes() {
        return 40L + bytes.length;
    }

    @Override
    public boolean equals(@org.jspecify.annotations.Nullable Object other) {
        return other instanceof ByteKey key && hash == key.hash && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
