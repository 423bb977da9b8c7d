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

    private static final int PIECE_BYTES = 4096;

    private final HashStream64 hash = Hashing.komihash5_0().hashStream();
    private final HashStream64 element = Hashing.komihash5_0().hashStream();
    private final Scope scope;

    /** The sum of the hashes of unordered elements. */
    private long unordered;

    private byte[] piece = new byte[0];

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
        if (Entries.value(entry) instanceof StringValue string) {
            string.digestParts(digest);
            return digest.hash.getAsLong();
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
    public void ordered(Blob blob, int at, int length) {
        put(hash, blob, at, length);
    }

    @Override
    public void beginOrdered(long length) {
        hash.putInt((int) length);
    }

    @Override
    public void part(byte[] array, int offset, int length) {
        hash.putBytes(array, offset, length);
    }

    @Override
    public void part(Blob blob, int at, int length) {
        putContent(hash, blob, at, length);
    }

    @Override
    public void endOrdered() {}

    @Override
    public void member(Blob blob, int at, int length) {
        unordered += put(element.reset(), blob, at, length).getAsLong();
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
    public void member(Blob blob, int at, int length, double score) {
        unordered +=
                put(element.reset(), blob, at, length).putDouble(score + 0.0).getAsLong();
    }

    @Override
    public void field(
            Blob fields, int fieldAt, int fieldLength, Blob values, int valueAt, int valueLength, long expireAtMillis) {
        put(element.reset(), fields, fieldAt, fieldLength);
        unordered += put(element, values, valueAt, valueLength)
                .putLong(expireAtMillis)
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

    private HashStream64 put(HashStream64 to, Blob blob, int at, int length) {
        return putContent(to.putInt(length), blob, at, length);
    }

    private HashStream64 putContent(HashStream64 to, Blob blob, int at, int length) {
        if (piece.length < Math.min(length, PIECE_BYTES)) {
            piece = new byte[(int) Math.min(2L * length, PIECE_BYTES)];
        }
        for (int done = 0; done < length; ) {
            int count = Math.min(piece.length, length - done);
            blob.read(at + done, piece, 0, count);
            to.putBytes(piece, 0, count);
            done += count;
        }
        return to;
    }
}
