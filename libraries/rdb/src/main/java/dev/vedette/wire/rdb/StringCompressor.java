package dev.vedette.wire.rdb;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Compresses strings of any length block by block, in bounded memory. RDB stores the compressed length first, so a result
 * above {@link RdbWriter#SCRATCH_KEPT_BYTES} is computed twice: to measure it, and to write it. Not thread-safe.
 */
final class StringCompressor implements RdbPieces.Sink {
    static final int BLOCK_BYTES = 64 * 1024;

    private static final int GAIN_BYTES_MIN = 4;
    /** A string is stored uncompressed unless its first sixteenth shrinks by a sixteenth. */
    private static final int SAMPLE_DIVISOR = 16;

    private final Lzf lzf = new Lzf();
    private byte[] block = new byte[0];
    private int blockLength;
    private byte[] packed = new byte[0];
    private int packedLength;

    private long length;
    private long inputBytes;
    private long outputBytes;
    private boolean abandoned;
    /** The destination during the second pass. */
    private @Nullable RdbSink out;

    /** Compresses a string of at most one block. Returns the compressed length, or -1 if compression does not pay. */
    long compress(byte[] array, int offset, int count) {
        packedLength = 0;
        outputBytes = 0;
        append(array, offset, count);
        return outputBytes > count - GAIN_BYTES_MIN ? -1 : outputBytes;
    }

    /** Compresses a string of any length. Returns the compressed length, or -1 if compression does not pay. */
    long compress(long totalLength, RdbPieces pieces) throws IOException {
        length = totalLength;
        if (block.length < Math.min(length, BLOCK_BYTES)) {
            block = new byte[(int) Math.min(2 * length, BLOCK_BYTES)];
        }
        pass(pieces, null);
        return abandoned || outputBytes > length - GAIN_BYTES_MIN ? -1 : outputBytes;
    }

    /** Writes the result of {@link #compress(byte[], int, int)}. */
    void writeResult(RdbSink sink) throws IOException {
        sink.write(packed, 0, packedLength);
    }

    /** Writes the result of {@link #compress(long, RdbPieces)}. */
    void writeResult(RdbPieces pieces, RdbSink sink) throws IOException {
        if (packedLength == outputBytes) {
            writeResult(sink);
        } else {
            pass(pieces, sink);
        }
    }

    private void pass(RdbPieces pieces, @Nullable RdbSink sink) throws IOException {
        out = sink;
        packedLength = 0;
        inputBytes = 0;
        outputBytes = 0;
        abandoned = false;
        pieces.writeTo(this);
        endBlock();
        if (!abandoned) {
            RdbWriter.requireLength(length, inputBytes);
        }
    }

    @Override
    public void write(MemorySegment piece) throws IOException {
        for (long at = 0; at < piece.byteSize() && !abandoned; ) {
            int step = (int) Math.min(piece.byteSize() - at, block.length - blockLength);
            MemorySegment.copy(piece, JAVA_BYTE, at, block, blockLength, step);
            at += step;
            blockLength += step;
            if (blockLength == block.length) {
                endBlock();
            }
        }
    }

    private void endBlock() throws IOException {
        append(block, 0, blockLength);
        inputBytes += blockLength;
        blockLength = 0;
        if (out != null) {
            writeResult(out);
            packedLength = 0;
        } else if (inputBytes < length && inputBytes >= length / SAMPLE_DIVISOR) {
            abandoned = outputBytes > inputBytes - inputBytes / SAMPLE_DIVISOR;
        }
    }

    private void append(byte[] array, int offset, int count) {
        int needed = Lzf.compressedBytesMax(count);
        if (packedLength + needed > RdbWriter.SCRATCH_KEPT_BYTES) {
            packedLength = 0;
        }
        if (packedLength + needed > packed.length) {
            packed = Arrays.copyOf(packed, Math.min(2 * (packedLength + needed), RdbWriter.SCRATCH_KEPT_BYTES));
        }
        int end = lzf.compress(array, offset, count, packed, packedLength);
        outputBytes += end - packedLength;
        packedLength = end;
    }
}
