package dev.vedette.keyspace;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.syntax.Decimals;
import java.util.Objects;

/**
 * A 64-bit hash of a value's content, whatever its encoding and order in memory. Unlike DEBUG DIGEST, it covers the expiry
 * times of hash fields and a stream's consumer groups. It leaves out a stream's idle times, which each node takes from its own
 * clock.
 */
public final class ContentDigest implements ValueDigest {

    private final HashStream64 hash = Hashing.komihash5_0().hashStream();
    private final HashStream64 element = Hashing.komihash5_0().hashStream();
    private final Scope scope;

    /** The sum of the hashes of unordered elements. */
    private long unordered;

    private ContentDigest(Scope scope) {
        this.scope = scope;
    }

    /** Hashes a keyspace entry's value and expiry time, with everything that Vedette replicates. */
    public static long exact(Object entry) {
        ContentDigest digest = new ContentDigest(Scope.EXACT);
        digest.hash.putLong(Entries.expireAt(entry));
        if (!Entries.isString(entry)) {
            return digest.of(Objects.requireNonNull(Entries.value(entry)));
        }
        if (Entries.isInteger(entry)) {
            return digest.hash.putBytes(Decimals.bytes(Entries.integer(entry))).getAsLong();
        }
        return digest.hash
                .putBytes(Entries.stringArray(entry), Entries.stringOffset(entry), Entries.stringLength(entry))
                .getAsLong();
    }

    /** Hashes a collection without the stream counters and idle consumers that Redis and Valkey do not always replicate. */
    public static long portable(Value value) {
        return new ContentDigest(Scope.PORTABLE).of(value);
    }

    private long of(Value value) {
        hash.putString(value.typeName());
        value.digest(this);
        return hash.putLong(unordered).getAsLong();
    }

    @Override
    public Scope scope() {
        return scope;
    }

    @Override
    public void ordered(byte[] array, int offset, int length) {
        put(hash, array, offset, length);
    }

    @Override
    public void member(byte[] array, int offset, int length) {
        unordered += put(element.reset(), array, offset, length).getAsLong();
    }

    @Override
    public void member(byte[] array, int offset, int length, double score) {
        // Adding zero turns -0 into 0, as the compact encodings do.
        unordered += put(element.reset(), array, offset, length)
                .putDouble(score + 0.0)
                .getAsLong();
    }

    @Override
    public void field(
            byte[] fields,
            int fieldOffset,
            int fieldLength,
            byte[] values,
            int valueOffset,
            int valueLength,
            long expireAtMillis) {
        put(element.reset(), fields, fieldOffset, fieldLength);
        unordered += put(element, values, valueOffset, valueLength)
                .putLong(expireAtMillis)
                .getAsLong();
    }

    private static HashStream64 put(HashStream64 to, byte[] array, int offset, int length) {
        return to.putInt(length).putBytes(array, offset, length);
    }
}
