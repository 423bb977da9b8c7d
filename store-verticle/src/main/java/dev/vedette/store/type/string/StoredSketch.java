package dev.vedette.store.type.string;

import dev.vedette.keyspace.Entries;
import org.jspecify.annotations.Nullable;

/** Accesses a {@link HyperLogLog} in a string entry. The header and dense registers need no copy of the whole sketch. */
final class StoredSketch {

    private StoredSketch() {}

    /** Returns a copy of only the encoding and the cached cardinality, or null if the string is not a sketch. */
    static @Nullable HyperLogLog header(Object entry) {
        int length = Entries.stringLength(entry);
        byte[] header = new byte[HyperLogLog.HEADER_BYTES];
        Entries.copyString(entry, 0, header, 0, Math.min(length, header.length));
        return HyperLogLog.isValid(header, 0, length) ? new HyperLogLog(header, 0, header.length) : null;
    }

    /** Writes a {@link #header} back to a writable entry. */
    static void writeHeader(Object entry, HyperLogLog header) {
        Entries.writeString(entry, 0, header.toBytes(), 0, HyperLogLog.HEADER_BYTES);
    }

    /** Returns a copy of a sketch with a valid header. It may use the buffer of {@link StringPieces}. */
    static HyperLogLog read(Object entry) {
        int length = Entries.stringLength(entry);
        byte[] bytes = length > StringPieces.PIECE_BYTES
                ? Entries.stringBytes(entry)
                : StringPieces.first(entry).array();
        return new HyperLogLog(bytes, 0, length);
    }

    /** Adds an element to the dense sketch of a writable entry. Returns whether a register changed. */
    static boolean addDense(Object entry, byte[] array, int from, int count) {
        long hash = HyperLogLog.hash(array, from, count);
        int bit = HyperLogLog.register(hash) * 6;
        int at = HyperLogLog.HEADER_BYTES + bit / 8;
        int shift = bit % 8;
        boolean straddles = shift > 2;
        int bits = Entries.stringByte(entry, at) & 0xff | (straddles ? Entries.stringByte(entry, at + 1) << 8 : 0);
        int rank = HyperLogLog.rank(hash);
        if ((bits >>> shift & 63) >= rank) {
            return false;
        }
        bits = bits & ~(63 << shift) | rank << shift;
        Entries.setStringByte(entry, at, (byte) bits);
        if (straddles) {
            Entries.setStringByte(entry, at + 1, (byte) (bits >>> 8));
        }
        return true;
    }
}
