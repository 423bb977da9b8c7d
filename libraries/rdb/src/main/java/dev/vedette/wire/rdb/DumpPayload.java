package dev.vedette.wire.rdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/**
 * Encodes and decodes the serialized value that DUMP returns and RESTORE accepts.
 *
 * <pre>
 *   | type : u8 | value | version : u16 little endian | CRC-64 of the preceding bytes : u64 little endian |
 * </pre>
 */
public final class DumpPayload {

    private static final int FOOTER_BYTES = 10;
    private static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final byte[] NO_KEY = {};

    /** Writes a type and value with the {@link RdbWriter} methods that take no key. */
    @FunctionalInterface
    public interface Value {
        /** Writes exactly one value. */
        void writeTo(RdbWriter writer) throws IOException;
    }

    private DumpPayload() {}

    /** Serializes one value and appends the footer. */
    public static byte[] write(boolean compression, Value value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RdbWriter writer = new RdbWriter(bytes::write, compression, true, 1024);
        try {
            value.writeTo(writer);
            writer.dumpFooter();
        } catch (IOException impossible) {
            throw new AssertionError("writing to a byte array cannot fail", impossible);
        }
        return bytes.toByteArray();
    }

    /**
     * Verifies a payload and passes its value to the visitor, with an empty key and {@link RdbMeta#NONE}.
     *
     * @param checked true to verify the checksum
     * @throws RdbFormatException if the payload is invalid. The kinds VERSION and CHECKSUM correspond to Redis's {@code
     *     ERR DUMP payload version or checksum are wrong}, and the others to {@code ERR Bad data format}
     */
    public static void read(byte[] payload, boolean checked, RdbVisitor visitor) throws IOException {
        int valueEnd = verified(payload, checked);
        int version = version(payload, valueEnd);
        if (valueEnd == 0) {
            throw RdbFormatException.corruptAt(0, "expected a type byte");
        }
        RdbReader reader = reader(payload, valueEnd);
        reader.bareValue(version, NO_KEY, visitor);
        if (reader.position() != valueEnd) {
            throw RdbFormatException.corruptAt(reader.position(), "unexpected bytes after the value");
        }
    }

    /**
     * Verifies a FUNCTION DUMP payload and passes each library's source code to {@code sources}.
     *
     * @param checked true to verify the checksum
     * @throws RdbFormatException as for {@link #read}; of kind CORRUPT if the payload contains anything but libraries
     */
    public static void readFunctions(byte[] payload, boolean checked, Consumer<byte[]> sources) throws IOException {
        int end = verified(payload, checked);
        RdbReader reader = reader(payload, end);
        while (reader.position() < end) {
            sources.accept(reader.bareFunction());
        }
    }

    private static RdbReader reader(byte[] payload, int end) {
        RdbSource nothingMore = (array, offset, length) -> -1;
        return new RdbReader(nothingMore, false, payload, end);
    }

    private static int version(byte[] payload, int footer) {
        return Byte.toUnsignedInt(payload[footer]) | (Byte.toUnsignedInt(payload[footer + 1]) << 8);
    }

    /** Verifies the footer's version and, if {@code checked}, its checksum. Returns the footer's offset. */
    private static int verified(byte[] payload, boolean checked) throws RdbFormatException {
        int valueEnd = payload.length - FOOTER_BYTES;
        if (valueEnd < 0) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.CHECKSUM, payload.length, "DUMP payload shorter than its footer");
        }
        int version = version(payload, valueEnd);
        if (version > RdbFormat.VERSION_READ_MAX && version != RdbFormat.VERSION_VALKEY_9) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.VERSION, valueEnd, "Can't handle RDB format version " + version);
        }
        if (!checked) {
            return valueEnd;
        }
        long expected = Crc64.update(0, payload, 0, valueEnd + 2);
        if ((long) LONG_LE.get(payload, valueEnd + 2) != expected) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.CHECKSUM,
                    valueEnd + 2L,
                    "Wrong DUMP checksum expected: (" + Long.toHexString(expected) + ")");
        }
        return valueEnd;
    }
}
