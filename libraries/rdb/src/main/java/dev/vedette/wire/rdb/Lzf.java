package dev.vedette.wire.rdb;

import com.ning.compress.BufferRecycler;
import com.ning.compress.lzf.LZFChunk;
import com.ning.compress.lzf.impl.VanillaChunkEncoder;
import java.util.Arrays;

/**
 * LZF compression of long strings, by compress-lzf. RDB stores a bare LZF stream of any length, without the library's
 * 64 KiB frames, and the library offers that encoding only to subclasses. The "vanilla" encoder does not need {@code
 * sun.misc.Unsafe}.
 *
 * <p>An instance reuses its 64 KiB hash table between calls, so it is not thread-safe.
 */
final class Lzf extends VanillaChunkEncoder {

    /** The maximum expansion ratio: a 3-byte back-reference produces at most 264 bytes. */
    static final int EXPANSION_MAX = 88;

    Lzf() {
        // With the thread's recycled hash table, two DUMPs of one value could differ.
        super(LZFChunk.MAX_CHUNK_LEN, new BufferRecycler(), true);
    }

    /** Returns the size of the output array that {@link #compress} needs for an input of this length. */
    static long compressedBytesMax(int length) {
        return length + 2L + length / LZFChunk.MAX_LITERAL;
    }

    /** Compresses a range of {@code in} to the start of {@code out}, and returns the length of the result. */
    int compress(byte[] in, int offset, int length, byte[] out) {
        // The encoder always reads two bytes.
        return length < 2
                ? tryCompress(Arrays.copyOfRange(in, offset, offset + 2), 0, length, out, 0)
                : tryCompress(in, offset, offset + length, out, 0);
    }

    /**
     * Decompresses a range of {@code in}. Returns false unless it is valid and produces exactly {@code outLength} bytes.
     *
     * <pre>
     *   000LLLLL                     L+1 literal bytes follow                  (L 0..31)
     *   LLLooooo oooooooo            copy L+2 bytes from o+1 bytes back        (L 1..6)
     *   111ooooo LLLLLLLL oooooooo   copy L+9 bytes from o+1 bytes back        (L 0..255)
     * </pre>
     *
     * <p>The safe decoder of compress-lzf 1.2.1 would slow down start-up and full syncs. On JSON text of 100 bytes, 4 KiB and
     * 1 MiB, it decoded 28, 40 and 34 % fewer bytes per CPU second (best of 7 rounds of 2 MiB, after a warm-up). {@code DEBUG
     * RELOAD NOSAVE} of 10,000 such values of 4 KiB took 163 ms instead of 128 ms (medians of 7 alternating rounds). Both were
     * measured with JDK 25 on two busy cores.
     */
    static boolean decompress(byte[] in, int inFrom, int inTo, byte[] out, int outLength) {
        int at = inFrom;
        int written = 0;
        while (at < inTo) {
            int control = in[at++] & 0xff;
            if (control < LZFChunk.MAX_LITERAL) {
                int run = control + 1;
                if (run > inTo - at || run > outLength - written) {
                    return false;
                }
                System.arraycopy(in, at, out, written, run);
                at += run;
                written += run;
                continue;
            }
            int length = (control >> 5) + 2;
            if (length == 9) {
                if (at == inTo) {
                    return false;
                }
                length += in[at++] & 0xff;
            }
            if (at == inTo) {
                return false;
            }
            int distance = (((control & 0x1f) << 8) | (in[at++] & 0xff)) + 1;
            int from = written - distance;
            if (from < 0 || length > outLength - written) {
                return false;
            }
            if (distance >= length) {
                System.arraycopy(out, from, out, written, length);
                written += length;
            } else {
                // An overlapping reference encodes a repeating pattern, so copy byte by byte.
                for (int i = 0; i < length; i++) {
                    out[written++] = out[from++];
                }
            }
        }
        return written == outLength;
    }
}
