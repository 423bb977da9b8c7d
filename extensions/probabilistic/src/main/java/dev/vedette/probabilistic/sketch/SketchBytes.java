package dev.vedette.probabilistic.sketch;

import dev.vedette.keyspace.ValueDigest;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;

/** A byte array of fixed length that belongs to one value; see {@link SketchValue#newArray}. Numbers are little-endian. */
public sealed interface SketchBytes permits SmallBytes, PagedBytes {

    /** Returns an upper bound of the tracked size of an array of this length. */
    static long memoryBytes(long length) {
        return PagedBytes.trackedBytes(length);
    }

    /** Returns the tracked size, which never changes. */
    long memoryBytes();

    int length();

    byte get(int at);

    void set(int at, byte value);

    /** Returns the unsigned 32-bit number at byte {@code 4 * index}. */
    long word(int index);

    /** Stores the low 32 bits of the value; see {@link #word}. */
    void setWord(int index, long value);

    /** Returns the 64-bit number at byte {@code 8 * index}. */
    long longWord(int index);

    void setLongWord(int index, long value);

    /** Returns the highest index below {@code end} whose {@link #word} has this value, or -1. */
    int lastIndexOfWord(int value, int end);

    /** Returns the first position from {@code from} whose byte is not zero, or the length if there is none. */
    int nextNonZero(int from);

    /** Returns a copy of a range. */
    byte[] range(int from, int count);

    /** Overwrites a range. */
    void put(int to, byte[] source, int offset, int count);

    /** Copies a range to a higher position. The ranges may overlap. */
    void moveUp(int from, int to, int count);

    /** Returns a copy for another value. If that is the successor of this array's value, the two share their pages. */
    SketchBytes copyFor(SketchValue owner);

    /** Frees an array that its value no longer uses. */
    void free();

    void digest(ValueDigest digest);

    /** Writes the array as one string field. */
    void write(ModuleWriter out) throws IOException;
}
