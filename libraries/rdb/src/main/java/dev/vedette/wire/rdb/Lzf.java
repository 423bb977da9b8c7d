package dev.vedette.wire.rdb;

import com.ning.compress.BufferRecycler;
import com.ning.compress.lzf.ChunkDecoder;
import com.ning.compress.lzf.LZFChunk;
import com.ning.compress.lzf.LZFException;
import com.ning.compress.lzf.impl.VanillaChunkDecoder;
import com.ning.compress.lzf.impl.VanillaChunkEncoder;
import java.util.Arrays;

/**
 * LZF compression of long strings, by compress-lzf. RDB stores a bare LZF stream of any length, without the library's
 * 64 KiB frames, and the library offers that encoding only to subclasses. The "vanilla" codecs do not use {@code
 * sun.misc.Unsafe}, so the JVM checks every access to untrusted input.
 *
 * <p>An instance reuses its 64 KiB hash table between calls, so it is not thread-safe.
 */
final class Lzf extends VanillaChunkEncoder {

    /** The maximum expansion ratio: a 3-byte back-reference produces at most 264 bytes. */
    static final int EXPANSION_MAX = 88;

    private static final ChunkDecoder DECODER = new VanillaChunkDecoder();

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

    /** Decompresses a range of {@code in}. Returns false unless it is valid and produces exactly {@code outLength} bytes. */
    static boolean decompress(byte[] in, int from, int to, byte[] out, int outLength) {
        if (from == to) {
            return outLength == 0;
        }
        try {
            DECODER.decodeChunk(in, from, to, out, 0, outLength);
            return true;
        } catch (LZFException corrupt) {
            return false;
        }
    }
}
