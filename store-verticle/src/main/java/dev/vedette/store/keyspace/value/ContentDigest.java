package dev.vedette.store.keyspace.value;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.OpaqueValue;
import dev.vedette.store.keyspace.Value;
import dev.vedette.syntax.Decimals;
import java.util.Objects;

/**
 * A 64-bit hash of a value's content, whatever its encoding and order in memory. Unlike DEBUG DIGEST, it covers the expiry
 * times of hash fields and a stream's consumer groups. It leaves out a stream's idle times, which each node takes from its own
 * clock.
 */
public final class ContentDigest {

    private final HashStream64 hash = Hashing.komihash5_0().hashStream();
    private final HashStream64 element = Hashing.komihash5_0().hashStream();
    private final boolean exact;

    /** The sum of the hashes of unordered elements. */
    private long unordered;

    private ContentDigest(boolean exact) {
        this.exact = exact;
    }

    /** Hashes a keyspace entry's value and expiry time, with everything that Vedette replicates. */
    public static long exact(Object entry) {
        ContentDigest digest = new ContentDigest(true);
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
        return new ContentDigest(false).of(value);
    }

    private long of(Value value) {
        hash.putString(value.type().name());
        switch (value) {
            case ListValue list -> {
                for (ListValue.Cursor at = list.forward(0); at.next(); ) {
                    put(hash, at.array(), at.offset(), at.length());
                }
            }
            case SetValue set -> {
                for (SetValue.Members at = set.members(); at.next(); ) {
                    unordered +=
                            put(element.reset(), at.array(), 0, at.length()).getAsLong();
                }
            }
            case SortedSetValue sorted -> {
                for (SortedSetValue.Ranked at = sorted.ranked(0, false); at.next(); ) {
                    // Adding zero turns -0 into 0, as the compact encodings do.
                    put(hash, at.array(), at.offset(), at.length()).putDouble(at.score() + 0.0);
                }
            }
            case HashValue pairs ->
                pairs.forEach((fields, fieldAt, fieldLength, values, valueAt, valueLength) -> {
                    put(element.reset(), fields, fieldAt, fieldLength);
                    put(element, values, valueAt, valueLength);
                    unordered += element.putLong(pairs.expireAt(fields, fieldAt, fieldLength))
                            .getAsLong();
                });
            case StreamValue stream -> stream(stream);
            case OpaqueValue opaque -> hash.putByteArray(opaque.payload());
            default -> throw new IllegalStateException("no digest for the type " + value.type());
        }
        return hash.putLong(unordered).getAsLong();
    }

    private static HashStream64 put(HashStream64 to, byte[] array, int offset, int length) {
        return to.putInt(length).putBytes(array, offset, length);
    }

    private void stream(StreamValue stream) {
        for (StreamCursor at = stream.cursor(StreamId.MIN, StreamId.MAX, false); at.next(); ) {
            hash.putLong(at.millis()).putLong(at.sequence());
            while (at.nextField()) {
                put(hash, at.fieldArray(), at.fieldOffset(), at.fieldLength());
                put(hash, at.valueArray(), at.valueOffset(), at.valueLength());
            }
        }
        hash.putString(stream.lastId().toString());
        if (exact) {
            hash.putLong(stream.entriesAdded()).putString(stream.maxDeletedId().toString());
        }
        stream.groups().forEach(this::group);
    }

    private void group(StreamGroup group) {
        hash.putByteArray(group.name()).putString(group.lastId().toString());
        for (long at = group.firstPending(); at >= 0; at = group.nextPending(at)) {
            StreamConsumer owner = group.owner(at);
            hash.putString(group.pendingId(at).toString())
                    .putByteArray(owner == null ? new byte[0] : owner.name())
                    .putLong(exact ? group.deliveries(at) : 0);
        }
        if (exact) {
            hash.putLong(group.entriesRead()).putString(group.releasedIds().toString());
            group.consumers().forEach(consumer -> hash.putByteArray(consumer.name()));
        }
    }
}
