package dev.vedette.store.type.sortedset;

import dev.vedette.keyspace.Blob;
import dev.vedette.store.type.table.BlobCollection;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * A small sorted set packed into one blob, in ascending order of (score, member).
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

    private final BlobCollection owner;
    private Blob data = BlobCollection.EMPTY;
    /**
     * The array that {@link #data} wraps, or null. Scans read it directly, so that the JIT can omit the off-heap
     * branch of {@link Blob}'s accessors from their loops.
     */
    private byte @Nullable [] wrapped;

    private int end;
    private int count;
    /** The size of each score in bytes. */
    private int width;

    /** Creates an empty set. */
    PackedScores(BlobCollection owner) {
        this(owner, FIRST_BYTES, Short.BYTES);
    }

    private PackedScores(BlobCollection owner, int capacityBytes, int width) {
        this.owner = owner;
        this.width = width;
        use(owner.copyOf(BlobCollection.EMPTY, capacityBytes));
    }

    PackedScores copy(BlobCollection newOwner) {
        PackedScores copy = new PackedScores(newOwner, end, width);
        copy.data.write(0, data, 0, end);
        copy.end = end;
        copy.count = count;
        return copy;
    }

    private void use(Blob blob) {
        if (data != blob) {
            data = blob;
            wrapped = blob.isWrapper() ? blob.heapArray() : null;
        }
    }

    void trim() {
        use(owner.trimmed(data, end));
    }

    int count() {
        return count;
    }

    int width() {
        return width;
    }

    /** Adopts an array that holds, or is about to hold, the given number of pairs and bytes. */
    @SuppressWarnings("ReferenceEquality")
    void adopt(byte[] array, int scoreWidth, int pairs, int bytes) {
        if (wrapped != array) {
            use(Blob.wrap(array));
        }
        width = scoreWidth;
        count = pairs;
        end = bytes;
    }

    // ------------------------------------------------------------------ access to a pair by offset

    Blob data() {
        return data;
    }

    /** Returns the offset just past the last pair. */
    int end() {
        return end;
    }

    private byte byteAt(int at) {
        return wrapped != null ? wrapped[at] : data.get(at);
    }

    double score(int at) {
        byte[] array = wrapped;
        return switch (width) {
            case Short.BYTES -> array != null ? (short) SHORTS.get(array, at) : (short) data.getChar(at);
            case Integer.BYTES -> array != null ? (int) INTS.get(array, at) : data.getInt(at);
            default -> array != null ? (double) DOUBLES.get(array, at) : Double.longBitsToDouble(data.getLong(at));
        };
    }

    int memberLength(int at) {
        int length = byteAt(at + width) & 0xff;
        return length == 0xff ? data.getInt(at + width + 1) : length;
    }

    int memberOffset(int at) {
        return byteAt(at + width) == (byte) 0xff ? at + width + 5 : at + width + 1;
    }

    /** Returns the offset of the next pair. */
    int after(int at) {
        int length = byteAt(at + width) & 0xff;
        return length == 0xff ? at + width + 5 + data.getInt(at + width + 1) : at + width + 1 + length;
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

        for (int at = 0; at < end; ) {
            int from = at + width + 1;
            int otherLength = byteAt(from - 1) & 0xff;
            if (otherLength == 0xff) {
                otherLength = data.getInt(from);
                from += Integer.BYTES;
            }
            int next = from + otherLength;
            // Members often share a prefix, so the last byte is the best filter.
            if (otherLength == length
                    && (length == 0
                            || byteAt(next - 1) == member[offset + length - 1]
                                    && data.compare(from, length, member, offset, length) == 0)) {
                return at;
            }
            at = next;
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
            if (other == score && data.compare(memberOffset(at), memberLength(at), member, offset, length) > 0) {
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
            PackedScores wide = new PackedScores(owner, end + count * (needed - width) + FIRST_BYTES, needed);
            for (Cursor all = new Cursor(0, false); all.next(); ) {
                wide.insertAt(wide.end, all.score(), all.toScratch(), 0, all.length());
            }
            BlobCollection.free(data);
            use(wide.data);
            end = wide.end;
        }
        width = needed;
    }

    private void insertAt(int at, double score, byte[] member, int offset, int length) {
        int taken = length + width + (length < 0xff ? 1 : 5);
        if (data.length() - end < taken) {
            use(owner.fitted(data, end + taken));
        }
        data.write(at + taken, data, at, end - at);
        switch (width) {
            case Short.BYTES -> data.setChar(at, (char) (short) score);
            case Integer.BYTES -> data.setInt(at, (int) score);
            // Adding 0.0 turns -0 into 0, matching Redis's listpack, which stores integral scores as integers.
            default -> data.setLong(at, Double.doubleToRawLongBits(score + 0.0));
        }
        if (length < 0xff) {
            data.set(at + width, (byte) length);
        } else {
            data.set(at + width, (byte) 0xff);
            data.setInt(at + width + 1, length);
        }
        data.write(at + taken - length, member, offset, length);
        end += taken;
        count++;
    }

    /** Removes the pairs between two byte offsets. */
    void remove(int from, int to, int pairs) {
        data.write(from, data, to, end - to);
        end -= to - from;
        count -= pairs;
        use(owner.fitted(data, end));
    }

    // ------------------------------------------------------------------ by order

    int countBelow(double score, boolean orEqual) {
        int before = 0;
        for (int at = 0; at < end && (orEqual ? score(at) <= score : score(at) < score); at = after(at)) {
            before++;
        }
        return before;
    }

    int countBelow(byte[] bound, boolean orEqual) {
        int before = 0;
        for (int at = 0; at < end; at = after(at)) {
            if (data.compare(memberOffset(at), memberLength(at), bound, 0, bound.length) >= (orEqual ? 1 : 0)) {
                break;
            }
            before++;
        }
        return before;
    }

    final class Cursor extends MemberCursor {
        /** When descending, the offsets of the pairs to visit. */
        private final int @Nullable [] starts;

        private int left;
        private int at;
        private int nextAt;

        Cursor(int rank, boolean down) {
            left = rank < 0 || rank >= count ? 0 : down ? rank + 1 : count - rank;
            starts = down ? new int[left] : null;
            if (starts != null) {
                for (int i = 1; i < left; i++) {
                    starts[i] = after(starts[i - 1]);
                }
            } else if (left > 0) {
                nextAt = seek(rank);
            }
        }

        @Override
        public boolean next() {
            if (left == 0) {
                return false;
            }
            left--;
            at = starts == null ? nextAt : starts[left];
            pointAt(data, memberOffset(at), memberLength(at));
            nextAt = at() + length();
            return true;
        }

        @Override
        public double score() {
            return PackedScores.this.score(at);
        }
    }
}
