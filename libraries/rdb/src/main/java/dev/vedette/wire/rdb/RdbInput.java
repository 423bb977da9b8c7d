package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.*;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads RDB primitives (integers, lengths and strings) for {@link RdbReader}, and computes the running checksum. */
final class RdbInput {

    /** The longest string whose length fits the two-byte encoding. */
    private static final int SHORT_STRING_BYTES_MAX = (1 << 14) - 1;

    static final long STRING_BYTES_MAX = Integer.MAX_VALUE - 64;
    private static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT_LE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] EMPTY = {};

    private final RdbSource source;
    private boolean verifyChecksum;
    private final byte[] buffer;
    private int at;
    private int limit;
    // Offset in the dump of buffer[0].
    private long bufferOffset;
    // The bytes before this buffer index have been added to the checksum and, while capturing, to the capture.
    private int accounted;
    private long crc;
    private final RdbString current = new RdbString(this);
    // Holds one decompressed string.
    private byte[] unpacked = EMPTY;
    // Receives the consumed bytes while capturing.
    private @Nullable RdbSink capture;
    private final ByteArrayOutputStream capturedHeader = new ByteArrayOutputStream();

    RdbInput(RdbSource source, boolean verifyChecksum, byte[] buffer, int limit) {
        this.source = source;
        this.verifyChecksum = verifyChecksum;
        this.buffer = buffer;
        this.limit = limit;
    }

    long position() {
        return bufferOffset + at;
    }

    /** Returns an independent reader of the bytes that follow. Only for a {@link DumpPayload}. */
    RdbInput lookAhead() {
        return new RdbInput(((PayloadBytes.Source) source).from(position()), false, new byte[buffer.length], 0);
    }

    byte[] leftover() {
        return Arrays.copyOfRange(buffer, at, limit);
    }

    /** Verifies the checksum even if that was turned off. The header must be all that has been read. */
    void enableChecksum(byte[] header) throws IOException {
        account();
        crc = Crc64.update(0, header, 0, header.length);
        verifyChecksum = true;
    }

    /** Reads the checksum and verifies it, if that is enabled. Returns false if the writer computed none. */
    boolean checksum() throws IOException {
        account();
        long expected = crc;
        long footerOffset = position();
        long stored = longLittleEndian();
        if (verifyChecksum && stored != 0 && stored != expected) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.CHECKSUM,
                    footerOffset,
                    "Wrong RDB checksum expected: (" + Long.toHexString(expected) + ") but got ("
                            + Long.toHexString(stored) + "). Aborting now.");
        }
        return stored != 0;
    }

    // ---- Zero-copy path for string keys --------------------------------------------------------------------------

    /**
     * Passes a key and its string value to the visitor without copying, if both are short and fully buffered. Otherwise
     * consumes nothing and returns false.
     */
    boolean stringInPlace(RdbMeta meta, RdbVisitor visitor) throws IOException {
        int keyLength = shortLength(at);
        int keyFrom = at + shortLengthBytes(at);
        if (keyLength < 0 || keyLength > limit - keyFrom) {
            return false;
        }
        int lengthAt = keyFrom + keyLength;
        if (lengthAt < limit && (buffer[lengthAt] & 0xff) == (LENGTH_ENCODED | STRING_LZF)) {
            return compressedInPlace(keyFrom, keyLength, lengthAt + 1, meta, visitor);
        }
        int length = shortLength(lengthAt);
        int from = lengthAt + shortLengthBytes(lengthAt);
        if (length < 0 || length > limit - from) {
            return false;
        }
        at = from + length;
        visitor.string(buffer, keyFrom, keyLength, buffer, from, length, meta);
        return true;
    }

    private boolean compressedInPlace(int keyFrom, int keyLength, int lengthAt, RdbMeta meta, RdbVisitor visitor)
            throws IOException {
        int packedLength = shortLength(lengthAt);
        int rawLengthAt = lengthAt + shortLengthBytes(lengthAt);
        int length = packedLength < 0 ? -1 : shortLength(rawLengthAt);
        int from = rawLengthAt + shortLengthBytes(rawLengthAt);
        if (length < 0 || packedLength > limit - from) {
            return false;
        }
        if (unpacked.length < length) {
            unpacked = new byte[SHORT_STRING_BYTES_MAX];
        }
        if (!Lzf.decompress(buffer, from, from + packedLength, unpacked, length)) {
            return false;
        }
        at = from + packedLength;
        visitor.string(buffer, keyFrom, keyLength, unpacked, 0, length, meta);
        return true;
    }

    /** Returns the encoded size of the length at {@code from}. Even a small length may use two bytes. */
    private int shortLengthBytes(int from) {
        return from < limit && (buffer[from] & LENGTH_14_BIT) != 0 ? 2 : 1;
    }

    /** Decodes a one- or two-byte length at {@code from}. Returns -1 if it is not buffered or has another encoding. */
    private int shortLength(int from) {
        if (limit - from < 2) {
            return -1;
        }
        int first = buffer[from] & 0xff;
        return switch (first & LENGTH_ENCODED) {
            case 0 -> first;
            case LENGTH_14_BIT -> ((first & 0x3f) << 8) | (buffer[from + 1] & 0xff);
            default -> -1;
        };
    }

    // ---- Lengths and strings -------------------------------------------------------------------------------------

    /** Reads a length in any of its four encodings, as an unsigned 64-bit value. */
    long count64() throws IOException {
        int first = unsignedByte();
        return switch (first & LENGTH_ENCODED) {
            case 0 -> first;
            case LENGTH_14_BIT -> fourteenBits(first);
            case LENGTH_32_BIT -> longLength(first);
            default -> throw corrupt("expected a length, found a string encoding");
        };
    }

    private int fourteenBits(int first) throws IOException {
        return ((first & 0x3f) << 8) | unsignedByte();
    }

    private long longLength(int first) throws IOException {
        if (first == LENGTH_32_BIT) {
            return intBigEndian() & 0xffff_ffffL;
        } else if (first == LENGTH_64_BIT) {
            return longBigEndian();
        }
        throw corrupt("Unknown length encoding " + first + " in rdbLoadLen()");
    }

    long count(String what) throws IOException {
        long count = count64();
        if (count < 0) {
            throw corrupt("expected " + what + ", found " + Long.toUnsignedString(count));
        }
        return count;
    }

    int smallCount(String what) throws IOException {
        long count = count(what);
        if (count > Integer.MAX_VALUE) {
            throw corrupt("expected " + what + ", found " + count);
        }
        return (int) count;
    }

    private int stringLength(long length) throws RdbFormatException {
        if (length < 0 || length > STRING_BYTES_MAX) {
            throw corrupt("expected a string of at most " + STRING_BYTES_MAX + " bytes, found length "
                    + Long.toUnsignedString(length));
        }
        return (int) length;
    }

    byte[] string() throws IOException {
        return openString().toArray();
    }

    /** Reads a string's header. Read the result to its end, or call {@link #closeString}, before any other method. */
    RdbString openString() throws IOException {
        int first = unsignedByte();
        return switch (first & LENGTH_ENCODED) {
            case 0 -> current.openPlain(first);
            case LENGTH_14_BIT -> current.openPlain(fourteenBits(first));
            case LENGTH_32_BIT -> current.openPlain(stringLength(longLength(first)));
            default ->
                switch (first & 0x3f) {
                    case STRING_INT8 -> current.openInteger((byte) unsignedByte());
                    case STRING_INT16 -> current.openInteger((short) (unsignedByte() | (unsignedByte() << 8)));
                    case STRING_INT32 -> current.openInteger(intLittleEndian());
                    case STRING_LZF -> current.openCompressed(stringLength(count64()), stringLength(count64()));
                    default -> throw corrupt("Unknown RDB string encoding type " + (first & 0x3f));
                };
        };
    }

    /** Skips the unread part of the last string. */
    void closeString() throws IOException {
        current.skipRest();
    }

    /** Skips a string and returns its decoded length. */
    int skipString() throws IOException {
        int length = openString().length();
        closeString();
        return length;
    }

    /** Decompresses the next bytes if they are all buffered and valid. Otherwise consumes nothing and returns false. */
    boolean decompressBuffered(int packedLength, byte[] out, int length) {
        if (packedLength > limit - at || !Lzf.decompress(buffer, at, at + packedLength, out, length)) {
            return false;
        }
        at += packedLength;
        return true;
    }

    // ---- Bytes ---------------------------------------------------------------------------------------------------

    RdbFormatException corrupt(String expectation) {
        return RdbFormatException.corruptAt(position(), expectation);
    }

    private void account() throws IOException {
        int fresh = at - accounted;
        if (fresh == 0) {
            return;
        }
        if (verifyChecksum) {
            crc = Crc64.update(crc, buffer, accounted, fresh);
        }
        if (capture != null) {
            capture.write(buffer, accounted, fresh);
        }
        accounted = at;
    }

    /** Starts to record the consumed bytes. They are buffered until {@link #captureTo} names their destination. */
    void startCapture() throws IOException {
        account();
        capturedHeader.reset();
        capture = capturedHeader::write;
    }

    void captureTo(RdbSink sink) throws IOException {
        if (capturedHeader.size() > 0) {
            sink.write(capturedHeader.toByteArray(), 0, capturedHeader.size());
        }
        capture = sink;
    }

    void endCapture() throws IOException {
        account();
        abandonCapture();
    }

    /** Stops recording, without delivering the latest bytes. */
    void abandonCapture() {
        capture = null;
    }

    /** Refills the buffer from the source. The buffer must be fully consumed. */
    private void refill() throws IOException {
        account();
        bufferOffset += at;
        at = 0;
        accounted = 0;
        limit = 0;
        int got = source.fill(buffer, 0, buffer.length);
        if (got < 0) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.UNEXPECTED_EOF,
                    bufferOffset,
                    "Internal error in RDB reading offset " + bufferOffset + " -> Unexpected EOF reading RDB file");
        }
        if (got == 0) {
            throw new IOException("the RDB source returned 0 bytes before the end of its input");
        }
        limit = got;
    }

    int unsignedByte() throws IOException {
        if (at == limit) {
            refill();
        }
        return buffer[at++] & 0xff;
    }

    /** Reads a few bytes. The length must be trusted. */
    byte[] exactly(int length) throws IOException {
        byte[] bytes = new byte[length];
        readFully(bytes, 0, length);
        return bytes;
    }

    void readFully(byte[] array, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int step = buffered(length - done);
            System.arraycopy(buffer, at, array, offset + done, step);
            at += step;
            done += step;
        }
    }

    void copyTo(RdbSink sink, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int step = buffered(length - done);
            sink.write(buffer, at, step);
            at += step;
            done += step;
        }
    }

    /** Returns the number of buffered bytes, from 1 to {@code max}. Refills an empty buffer. */
    private int buffered(int max) throws IOException {
        if (at == limit) {
            refill();
        }
        return Math.min(max, limit - at);
    }

    void skip(int length) throws IOException {
        int left = length;
        while (left > limit - at) {
            left -= limit - at;
            at = limit;
            refill();
        }
        at += left;
    }

    int intLittleEndian() throws IOException {
        if (limit - at >= 4) {
            at += 4;
            return (int) INT_LE.get(buffer, at - 4);
        }
        return (int) INT_LE.get(exactly(4), 0);
    }

    private int intBigEndian() throws IOException {
        return Integer.reverseBytes(intLittleEndian());
    }

    long longLittleEndian() throws IOException {
        if (limit - at >= 8) {
            at += 8;
            return (long) LONG_LE.get(buffer, at - 8);
        }
        return (long) LONG_LE.get(exactly(8), 0);
    }

    long longBigEndian() throws IOException {
        return Long.reverseBytes(longLittleEndian());
    }
}
