package dev.vedette.wire.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The LZF format of compressed RDB strings. Concatenated streams are one valid stream.
 *
 * <pre>
 *   000LLLLL                     L+1 literal bytes follow                  (L 0..31)
 *   LLLooooo oooooooo            copy L+2 bytes from o+1 bytes back        (L 1..6)
 *   111ooooo LLLLLLLL oooooooo   copy L+9 bytes from o+1 bytes back        (L 0..255)
 * </pre>
 *
 * <p>The encoder searches as LZ4 does: its stride grows while it finds no match, so incompressible input is only sampled.
 * The output depends on the input alone. An instance reuses its hash table, so it is not thread-safe.
 */
final class Lzf {
    /** The maximum expansion ratio: a 3-byte back-reference produces at most 264 bytes. */
    static final int EXPANSION_MAX = 88;

    static final int DISTANCE_MAX = 8192;

    private static final int LITERALS_MAX = 32;
    private static final int LONG_MATCH = 9;
    private static final int MATCH_MIN = 3;
    private static final int MATCH_MAX = 264;
    private static final int HASH_BITS = 12;
    private static final int MISSES_PER_STRIDE = 32;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    /** The last position of each hash. Positions count across calls, which saves clearing the table. */
    private final int[] positions = new int[1 << HASH_BITS];

    private int nextPosition = 1;

    /** Returns the space that {@link #compress} needs for an input of this length. */
    static int compressedBytesMax(int length) {
        return length + 1 + length / LITERALS_MAX;
    }

    /** Compresses a range of {@code in} to {@code out}, and returns the offset after the result. */
    int compress(byte[] in, int offset, int length, byte[] out, int outOffset) {
        if (length > Integer.MAX_VALUE - nextPosition) {
            Arrays.fill(positions, 0);
            nextPosition = 1;
        }
        int origin = nextPosition - offset;
        nextPosition += length;
        int end = offset + length;
        int written = outOffset;
        int literalsFrom = offset;
        int misses = 0;
        for (int at = offset; end - at >= Integer.BYTES; ) {
            int word = (int) INTS.get(in, at);
            int hash = (word * 0x9e3779b1) >>> (Integer.SIZE - HASH_BITS);
            int candidate = positions[hash] - origin;
            positions[hash] = origin + at;
            if (candidate < offset || at - candidate > DISTANCE_MAX || (int) INTS.get(in, candidate) != word) {
                at += 1 + misses++ / MISSES_PER_STRIDE;
                continue;
            }
            while (at > literalsFrom && candidate > offset && in[at - 1] == in[candidate - 1]) {
                at--;
                candidate--;
            }
            int mismatch = Arrays.mismatch(in, candidate, end, in, at, end);
            written = literals(in, literalsFrom, at, out, written);
            written = match(at - candidate, mismatch, out, written);
            at += mismatch;
            literalsFrom = at;
            misses = 0;
        }
        return literals(in, literalsFrom, end, out, written);
    }

    private static int literals(byte[] in, int from, int to, byte[] out, int written) {
        for (int at = from; at < to; at += LITERALS_MAX) {
            int run = Math.min(LITERALS_MAX, to - at);
            out[written] = (byte) (run - 1);
            System.arraycopy(in, at, out, written + 1, run);
            written += run + 1;
        }
        return written;
    }

    /** Writes a match of any length as one or more back-references. */
    private static int match(int period, int length, byte[] out, int written) {
        int distance = period;
        for (int left = length; left > 0; ) {
            int step = left <= MATCH_MAX ? left : Math.min(MATCH_MAX, left - MATCH_MIN);
            out[written++] = (byte) (((Math.min(step, LONG_MATCH) - 2) << 5) | ((distance - 1) >> 8));
            if (step >= LONG_MATCH) {
                out[written++] = (byte) (step - LONG_MATCH);
            }
            out[written++] = (byte) (distance - 1);
            left -= step;
            // Any multiple of the period refers to the same bytes, and decoders copy faster without an overlap.
            if (left > 0 && distance < MATCH_MAX) {
                distance += step / period * period;
            }
        }
        return written;
    }

    /** Decompresses a range of {@code in}. Returns false unless it is valid and produces exactly {@code outLength} bytes. */
    static boolean decompress(byte[] in, int inFrom, int inTo, byte[] out, int outLength) {
        long progress = decompress(in, inFrom, inTo, out, 0, outLength);
        return inputOffset(progress) == inTo && outputOffset(progress) == outLength;
    }

    /**
     * Decompresses up to the first instruction that is incomplete, is invalid or does not fit. {@code out} holds the earlier
     * output before {@code outFrom}.
     *
     * @return the progress, for {@link #inputOffset} and {@link #outputOffset}
     */
    static long decompress(byte[] in, int inFrom, int inTo, byte[] out, int outFrom, int outTo) {
        int at = inFrom;
        int written = outFrom;
        while (inTo - at >= 2) {
            int control = in[at] & 0xff;
            if (control < LITERALS_MAX) {
                int run = control + 1;
                if (run >= inTo - at || run > outTo - written) {
                    break;
                }
                System.arraycopy(in, at + 1, out, written, run);
                at += run + 1;
                written += run;
                continue;
            }
            int length = (control >> 5) + 2;
            int last = at + 1;
            if (length == LONG_MATCH) {
                length += in[last++] & 0xff;
            }
            int from = last == inTo ? -1 : written - 1 - (((control & 0x1f) << 8) | (in[last] & 0xff));
            if (from < 0 || length > outTo - written) {
                break;
            }
            repeat(out, from, written, length);
            written += length;
            at = last + 1;
        }
        return ((long) at << Integer.SIZE) | written;
    }

    static int inputOffset(long progress) {
        return (int) (progress >>> Integer.SIZE);
    }

    static int outputOffset(long progress) {
        return (int) progress;
    }

    /** Copies a match. An overlapping one repeats a pattern, so each step doubles the part that can be copied. */
    private static void repeat(byte[] out, int from, int to, int length) {
        int end = to + length;
        if (to - from == 1) {
            Arrays.fill(out, to, end, out[from]);
            return;
        }
        for (int at = to; at < end; ) {
            int step = Math.min(at - from, end - at);
            System.arraycopy(out, from, out, at, step);
            at += step;
        }
    }
}
