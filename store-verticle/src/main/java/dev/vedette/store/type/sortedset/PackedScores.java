package dev.vedette.store.type.sortedset;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A small sorted set packed into one array, in ascending order of (score, member).
 *
 * <pre>
 *   score            member length                member
 *   2, 4 or 8 bytes  1 byte, or 0xff and 4 bytes
 * </pre>
 *
 * <p>Searches are linear, which is cheaper than an index for a few hundred members. All scores use the narrowest type
 * that holds every one of them: 2-byte integers, 4-byte integers or doubles.
 */
final class PackedScores {

    private static final VarHandle DOUBLES =
            MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int FIRST_BYTES = 24;

    private byte[] data;
    private int end;
    private int count;
    /** The size of each score in bytes. */
    private int width;
    /** Whether the array is a reused buffer, which is not worth shrinking. */
    private boolean borrowed;

    PackedScores() {
        this(new byte[FIRST_BYTES], 0, 0, Short.BYTES);
    }

    private PackedScores(byte[] data, int end, int count, int width) {
        this.width = width;
        this.data = data;
        this.end = end;
        this.count = count;
    }

    PackedScores copy() {
        return new PackedScores(Arrays.copyOf(data, end), end, count, width);
    }

    int count() {
        return count;
    }

    int width() {
        return width;
    }

    /** Adopts an array that holds, or is about to hold, the given number of pairs and bytes. */
    void adopt(byte[] array, int scoreWidth, int pairs, int bytes, boolean isBorrowed) {
        if (data != array) {
            data = array;
        }
        width = scoreWidth;
        count = pairs;
        end = bytes;
        borrowed = isBorrowed;
    }

    int capacityBytes() {
        return data.length;
    }

    // ------------------------------------------------------------------ access to a pair by offset

    byte[] data() {
        return data;
    }

    /** Returns the offset just past the last pair. */
    int end() {
        return end;
    }

    double score(int at) {
        return switch (width) {
            case Short.BYTES -> (short) SHORTS.get(data, at);
            case Integer.BYTES -> (int) INTS.get(data, at);
            default -> (double) DOUBLES.get(data, at);
        };
    }

    int memberLength(int at) {
        int length = data[at + width] & 0xff;
        return length == 0xff ? (int) INTS.get(data, at + width + 1) : length;
    }

    int memberOffset(int at) {
        return data[at + width] == (byte) 0xff ? at + width + 5 : at + width + 1;
    }

    /** Returns the offset of the next pair. */
    int after(int at) {
        int length = data[at + width] & 0xff;
        return length == 0xff ? at + width + 5 + (int) INTS.get(data, at + width + 1) : at + width + 1 + length;
    }

    /** Returns the offset of the pair with the rank, which must not exceed the count. */
    int seek(int rank) {
        int at = 0;
        for (int i = 0; i < rank; i++) {
            at = after(at);
        }
        return at;
    }

    /** Returns the offset of the member's pair, or -1. */
    int find(byte[] member, int offset, int length) {
        byte[] data = this.data;
        int at = 0;
        if (length < 0xff) {
            byte first = length == 0 ? 0 : member[offset];
            while (at < end) {
                int otherLength = data[at + width] & 0xff;
                int otherEnd = at + width + 1 + otherLength;
                if (otherLength == length) {
                    if (length == 0
                            || data[at + width + 1] == first
                                    && Arrays.equals(data, at + width + 1, otherEnd, member, offset, offset + length)) {
                        return at;
                    }
                } else if (otherLength == 0xff) {
                    otherEnd = after(at);
                }
                at = otherEnd;
            }
            return -1;
        }
        while (at < end) {
            int from = memberOffset(at);
            int to = after(at);
            if (to - from == length && Arrays.equals(data, from, to, member, offset, offset + length)) {
                return at;
            }
            at = to;
        }
        return -1;
    }

    /** Returns the rank of the pair at the offset. */
    int rankOf(int position) {
        int rank = 0;
        for (int at = 0; at < position; at = after(at)) {
            rank++;
        }
        return rank;
    }

    // ------------------------------------------------------------------ writing

    /** Inserts a member, which must not be present. */
    void insert(double score, byte[] member, int offset, int length) {
        widenFor(score);
        int at = 0;
        while (at < end) {
            double other = score(at);
            if (other > score) {
                break;
            }
            int next = after(at);
            if (other == score
                    && Arrays.compareUnsigned(data, memberOffset(at), next, member, offset, offset + length) > 0) {
                break;
            }
            at = next;
        }
        insertAt(at, score, member, offset, length);
    }

    /** Appends a member, which must sort after all others. */
    void append(double score, byte[] member, int offset, int length) {
        widenFor(score);
        insertAt(end, score, member, offset, length);
    }

    private void widenFor(double score) {
        int needed = score == (short) score ? Short.BYTES : score == (int) score ? Integer.BYTES : Double.BYTES;
        if (needed <= width) {
            return;
        }
        if (count > 0) {
            PackedScores wide = new PackedScores(new byte[end + count * (needed - width) + FIRST_BYTES], 0, 0, needed);
            for (int at = 0; at < end; at = after(at)) {
                wide.insertAt(wide.end, score(at), data, memberOffset(at), memberLength(at));
            }
            data = wide.data;
            end = wide.end;
        }
        width = needed;
    }

    private void insertAt(int at, double score, byte[] member, int offset, int length) {
        int taken = length + width + (length < 0xff ? 1 : 5);
        if (data.length - end < taken) {
            int needed = end + taken;
            data = Arrays.copyOf(data, needed + Math.min(needed >> 1, 512));
        }
        System.arraycopy(data, at, data, at + taken, end - at);
        switch (width) {
            case Short.BYTES -> SHORTS.set(data, at, (short) score);
            case Integer.BYTES -> INTS.set(data, at, (int) score);
            // Adding 0.0 turns -0 into 0, matching Redis's listpack, which stores integral scores as integers.
            default -> DOUBLES.set(data, at, score + 0.0);
        }
        if (length < 0xff) {
            data[at + width] = (byte) length;
        } else {
            data[at + width] = (byte) 0xff;
            INTS.set(data, at + width + 1, length);
        }
        System.arraycopy(member, offset, data, at + taken - length, length);
        end += taken;
        count++;
    }

    /** Removes the pairs between two byte offsets. */
    void remove(int from, int to, int pairs) {
        System.arraycopy(data, to, data, from, end - to);
        end -= to - from;
        count -= pairs;
        if (!borrowed && data.length > 4 * FIRST_BYTES && end < data.length >> 2) {
            data = Arrays.copyOf(data, end + (end >> 1));
        }
    }
}
