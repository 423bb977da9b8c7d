package dev.vedette.store.type.stream;

import dev.vedette.keyspace.ValueDigest;

/**
 * The ID of a stream entry: two unsigned 64-bit numbers.
 *
 * @param millis the first part, by convention a Unix time in milliseconds
 * @param sequence the second part
 */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {

    /** The lowest ID, which no entry can have. */
    public static final StreamId MIN = new StreamId(0, 0);

    /** The highest ID. */
    public static final StreamId MAX = new StreamId(-1, -1);

    /** Compares two IDs given as their parts. */
    public static int compare(long millis, long sequence, long otherMillis, long otherSequence) {
        return millis == otherMillis
                ? Long.compareUnsigned(sequence, otherSequence)
                : Long.compareUnsigned(millis, otherMillis);
    }

    @Override
    public int compareTo(StreamId other) {
        return compare(millis, sequence, other.millis, other.sequence);
    }

    /** Returns whether this is 0-0. */
    public boolean isZero() {
        return millis == 0 && sequence == 0;
    }

    /** Returns the next ID, wrapping from {@link #MAX} to {@link #MIN}. */
    public StreamId next() {
        return sequence == -1 ? new StreamId(millis + 1, 0) : new StreamId(millis, sequence + 1);
    }

    /** Returns the previous ID, wrapping from {@link #MIN} to {@link #MAX}. */
    public StreamId previous() {
        return sequence == 0 ? new StreamId(millis - 1, -1) : new StreamId(millis, sequence - 1);
    }

    /** Formats the ID as in commands, such as {@code 1526919030474-55}. */
    @Override
    public String toString() {
        return Long.toUnsignedString(millis) + '-' + Long.toUnsignedString(sequence);
    }

    void digest(ValueDigest digest) {
        digest.ordered(millis);
        digest.ordered(sequence);
    }
}
