package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.ServerVersion.redis;
import static dev.vedette.wire.rdb.ServerVersion.valkey;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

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

    /** Serializes one value in the baseline format, or in version 12 if it is a hash with field expiry. */
    public static byte[] write(boolean compression, Value value) {
        return write(compression, RdbVersion.BASELINE, value);
    }

    /** Serializes one value in the given format and appends the footer. */
    @ApiStatus.Internal
    public static byte[] write(boolean compression, RdbVersion version, Value value) {
        // Unlike an encoder's value, this one may be writable only once.
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Encoder(compression, version, value).writeToMemory(bytes::write);
        return bytes.toByteArray();
    }

    /** A payload that is serialized on demand. Only a short one is kept; a long one is serialized again for each use. */
    @ApiStatus.Internal
    public static final class Encoder {
        private static final int KEPT_BYTES_MAX = 1 << 20;

        private final boolean compression;
        private final RdbVersion version;
        private final Value value;
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        /** 0 until the payload has been measured. */
        private long length;

        public Encoder(boolean compression, RdbVersion version, Value value) {
            this.compression = compression;
            this.version = version;
            this.value = value;
        }

        public long length() {
            if (length == 0) {
                writeToMemory((array, offset, count) -> {
                    length += count;
                    if (length <= KEPT_BYTES_MAX) {
                        kept.write(array, offset, count);
                    }
                });
            }
            return length;
        }

        public byte[] toArray() {
            if (length() == kept.size()) {
                return kept.toByteArray();
            }
            byte[] whole = new byte[Math.toIntExact(length)];
            writeToMemory(ByteBuffer.wrap(whole)::put);
            return whole;
        }

        public void writeTo(RdbSink sink) throws IOException {
            if (length > 0 && length == kept.size()) {
                sink.write(kept.toByteArray(), 0, kept.size());
                return;
            }
            RdbWriter writer = new RdbWriter(sink, compression, true, 1024);
            writer.useVersion(version);
            value.writeTo(writer);
            writer.dumpFooter();
        }

        /** Like {@link #writeTo}, for a sink that cannot fail. */
        public void writeToMemory(RdbSink sink) {
            try {
                writeTo(sink);
            } catch (IOException impossible) {
                throw new AssertionError("writing to memory cannot fail", impossible);
            }
        }
    }

    /**
     * Returns a payload for a value that {@link RdbReader} has read from a file of this version.
     *
     * @param typeAndValue the type byte, followed by the value
     */
    @ApiStatus.Internal
    public static byte[] wrap(byte[] typeAndValue, int version) {
        int valueEnd = typeAndValue.length;
        byte[] payload = Arrays.copyOf(typeAndValue, valueEnd + FOOTER_BYTES);
        payload[valueEnd] = (byte) RdbFormat.readAs(version);
        LONG_LE.set(payload, valueEnd + 2, Crc64.update(0, payload, 0, valueEnd + 2));
        return payload;
    }

    /** Writes an RDB file that holds the payload as its only key. A negative time means no expiry. */
    @ApiStatus.Internal
    public static void writeAsFile(byte[] key, byte[] payload, long expireAtMillis, RdbSink sink) throws IOException {
        int valueEnd = verified(PayloadBytes.of(payload), true);
        int version = RdbFormat.readAs(version(payload, valueEnd));
        RdbWriter writer = new RdbWriter(sink, false, true);
        writer.header(Arrays.stream(RdbVersion.values())
                .filter(format -> format.number() == version)
                .findAny()
                .orElse(RdbVersion.BASELINE));
        writer.selectDb(0);
        if (expireAtMillis >= 0) {
            writer.expireAtMillis(expireAtMillis);
        }
        writer.opaque(key, 0, key.length, Byte.toUnsignedInt(payload[0]), payload, 1, valueEnd - 1);
        writer.end();
    }

    /**
     * Verifies a payload and passes its value to the visitor, with an empty key and {@link RdbMeta#NONE}.
     *
     * @param checked true to verify the checksum
     * @throws RdbFormatException if the payload is invalid. The kinds VERSION and CHECKSUM correspond to Redis's {@code
     *     ERR DUMP payload version or checksum are wrong}, and the others to {@code ERR Bad data format}
     */
    public static void read(byte[] payload, boolean checked, RdbVisitor visitor) throws IOException {
        readPieces(PayloadBytes.of(payload), checked, visitor);
    }

    /** Like {@link #read}, for a payload that need not be in one array. */
    @ApiStatus.Internal
    public static void readPieces(PayloadBytes payload, boolean checked, RdbVisitor visitor) throws IOException {
        int valueEnd = verified(payload, checked);
        int version = version(footer(payload));
        if (valueEnd == 0) {
            throw RdbFormatException.corruptAt(0, "expected a type byte");
        }
        RdbReader reader = payload.reader(valueEnd);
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
        PayloadBytes bytes = PayloadBytes.of(payload);
        int end = verified(bytes, checked);
        RdbReader reader = bytes.reader(end);
        while (reader.position() < end) {
            sources.accept(reader.bareFunction());
        }
    }

    /** Returns the RDB version in the footer of a payload, or of its last bytes; -1 if they are too few. */
    @ApiStatus.Internal
    public static int version(byte[] payload) {
        return payload.length < FOOTER_BYTES ? -1 : version(payload, payload.length - FOOTER_BYTES);
    }

    /**
     * Returns the version under which a file without a checksum may hold the payload's value. A later version is lowered to the
     * last known one, once the payload's own checksum has been verified.
     */
    @ApiStatus.Internal
    public static int knownVersion(byte[] payload) throws RdbFormatException {
        int version = version(payload, verified(PayloadBytes.of(payload), false));
        return Math.min(version, RdbFormat.isValkey(version) ? RdbFormat.VERSION_VALKEY_9 : RdbFormat.VERSION_READ_MAX);
    }

    /** Returns whether Redis 7.0 accepts a valid payload's footer. It rejects a newer version, and a checksum of zero. */
    @ApiStatus.Internal
    public static boolean isPortable(byte[] payload) {
        return version(payload) <= RdbVersion.REDIS_7_0.number()
                && (long) LONG_LE.get(payload, payload.length - Long.BYTES) != 0;
    }

    /**
     * Returns the requirements for restoring the payload, if Redis 7.0 cannot. Reads only the first and last 10 bytes.
     */
    @ApiStatus.Internal
    public static List<Requirement> requirements(byte[] payload) {
        List<Requirement> found = new ArrayList<>();
        int version = version(payload);
        String subject = "a DUMP payload of RDB version " + version;
        switch (version) {
            case 11 -> found.add(new Requirement(subject, redis(7, 2), valkey(7, 2)));
            case 12 -> found.add(new Requirement(subject, redis(7, 4), null));
            case 13 -> found.add(new Requirement(subject, redis(8, 6), null));
            case 14 -> found.add(new Requirement(subject, redis(8, 8), null));
            case 15 -> found.add(new Requirement(subject, redis(8, 10), null));
            case RdbFormat.VERSION_VALKEY_9 -> found.add(new Requirement(subject, null, valkey(9, 0)));
            default -> {
                if (RdbFormat.isLater(version)) {
                    found.add(new Requirement(subject, null, null));
                }
            }
        }
        if (version >= 0 && payload[0] == RdbFormat.TYPE_MODULE_2) {
            DataFeature feature = DataFeature.ofModuleType(
                    OpaqueData.moduleName(ByteBuffer.wrap(payload).getLong(2)));
            if (feature != null) {
                found.add(feature.requirement());
            }
        }
        return found;
    }

    /** Returns the nine-character name of a valid payload's module type, if it has one. */
    @ApiStatus.Internal
    public static Optional<String> moduleType(byte[] payload) {
        return payload[0] == RdbFormat.TYPE_MODULE_2
                ? Optional.of(OpaqueData.moduleName(ByteBuffer.wrap(payload).getLong(2)))
                : Optional.empty();
    }

    /** Returns the name that {@link RdbVisitor#module} would receive for a payload, if any. */
    @ApiStatus.Internal
    public static Optional<String> opaqueType(byte[] payload) {
        if (payload.length < FOOTER_BYTES) {
            return Optional.empty();
        }
        return payload[0] == RdbFormat.TYPE_ARRAY ? Optional.of(OpaqueData.ARRAY_TYPE_NAME) : moduleType(payload);
    }

    /** Returns the footer of a valid payload, which suffices for {@link #version} and {@link #isPortable}. */
    @ApiStatus.Internal
    public static byte[] footer(PayloadBytes payload) {
        return payload.toArray(payload.length() - FOOTER_BYTES, FOOTER_BYTES);
    }

    private static int version(byte[] payload, int footer) {
        return Byte.toUnsignedInt(payload[footer]) | (Byte.toUnsignedInt(payload[footer + 1]) << 8);
    }

    /** Verifies the checksum if {@code checked}, or if the version is unknown. Returns the footer's offset. */
    private static int verified(PayloadBytes payload, boolean checked) throws RdbFormatException {
        int valueEnd = payload.length() - FOOTER_BYTES;
        if (valueEnd < 0) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.CHECKSUM, payload.length(), "DUMP payload shorter than its footer");
        }
        byte[] footer = footer(payload);
        int version = version(footer);
        long stored = (long) LONG_LE.get(footer, 2);
        // As in an RDB file, zero means that the writer computed no checksum.
        if (RdbFormat.isLater(version)) {
            if (stored == 0) {
                throw RdbFormatException.laterWithoutChecksum(valueEnd, version);
            }
        } else if (!checked || stored == 0) {
            return valueEnd;
        }
        long expected = payload.checksum(valueEnd + 2);
        if (stored != expected) {
            throw new RdbFormatException(
                    RdbFormatException.Kind.CHECKSUM,
                    valueEnd + 2L,
                    "Wrong DUMP checksum expected: (" + Long.toHexString(expected) + ")");
        }
        return valueEnd;
    }
}
