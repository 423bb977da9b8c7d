package dev.vedette.keyspace;

import static dev.vedette.keyspace.NativeMemory.ALL;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_CHAR_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import org.jspecify.annotations.Nullable;

/**
 * The layout of a collection in a cell: a {@link PackedString} with the collection type in its flags and the following
 * value.
 *
 * <pre>
 *   0       1..2      3
 *   format  elements  [earliest field expiry (8)]  the packed form, defined by the collection's class
 * </pre>
 *
 * <p>The top bit of the element count is set if the expiry time is present.
 */
final class PackedCollection {

    private static final int HEADER_BYTES = 3;
    private static final int FIELD_TTLS = 0x8000;
    private static final int TYPE_SHIFT = Integer.numberOfTrailingZeros(PackedString.TYPE);
    private static final ValueType[] TYPES = {
        ValueType.STRING, ValueType.LIST, ValueType.SET, ValueType.ZSET, ValueType.HASH
    };

    private PackedCollection() {}

    /** Returns whether the cell holds a collection. */
    static boolean isAt(long address) {
        return typeCode(address) != 0;
    }

    static ValueType type(long address) {
        return TYPES[typeCode(address)];
    }

    static int elements(long address) {
        return ALL.get(JAVA_CHAR_UNALIGNED, valueAddress(address) + 1) & ~FIELD_TTLS;
    }

    /** Returns {@link Value#nextFieldExpiryMillis} for a cell of any type. */
    static long nextFieldExpiryMillis(long address) {
        long from = valueAddress(address);
        return isAt(address) && (ALL.get(JAVA_CHAR_UNALIGNED, from + 1) & FIELD_TTLS) != 0
                ? ALL.get(JAVA_LONG_UNALIGNED, from + HEADER_BYTES)
                : Long.MAX_VALUE;
    }

    private static long valueAddress(long address) {
        return PackedString.valueAddress(address, PackedString.header(address));
    }

    private static int headerBytes(long nextFieldExpiryMillis) {
        return nextFieldExpiryMillis == Long.MAX_VALUE ? HEADER_BYTES : HEADER_BYTES + Long.BYTES;
    }

    private static int typeCode(long address) {
        return (PackedString.flags(PackedString.header(address)) & PackedString.TYPE) >>> TYPE_SHIFT;
    }

    /** Returns the cell flags that encode the collection's type. */
    static int flags(PackableValue value) {
        ValueType type = value.type();
        int code = 1;
        while (TYPES[code] != type) {
            code++;
        }
        return code << TYPE_SHIFT;
    }

    /**
     * Returns the length of the cell's value for the collection, or a length above all cell sizes if it cannot be
     * packed.
     */
    static int length(PackableValue value) {
        int bytes = value.packedBytes();
        return bytes > PackableValue.PACKED_BYTES_MAX
                ? CellSizes.BYTES_MAX + 1
                : headerBytes(value.nextFieldExpiryMillis()) + bytes;
    }

    /** Returns the cell size for the key and value, or 0 if they cannot be packed. */
    static int cellBytes(int keyLength, Value value, boolean ttl) {
        if (!(value instanceof PackableValue packable)) {
            return 0;
        }
        int size = PackedString.size(flags(packable), keyLength, length(packable), ttl);
        return size > CellSizes.BYTES_MAX ? 0 : CellSizes.rounded(size);
    }

    /**
     * Writes the collection into a cell that already holds its key and has space for {@code length} bytes (see {@link
     * #length}).
     */
    static void write(long address, PackableValue value, int length) {
        byte[] array = value.packedArray();
        long to = valueAddress(address);
        PackedString.setValueLength(address, length);
        ALL.set(JAVA_BYTE, to, (byte) value.packedFormat());
        long fieldExpiry = value.nextFieldExpiryMillis();
        int elements = (int) value.size();
        if (fieldExpiry != Long.MAX_VALUE) {
            elements |= FIELD_TTLS;
            ALL.set(JAVA_LONG_UNALIGNED, to + HEADER_BYTES, fieldExpiry);
        }
        ALL.set(JAVA_CHAR_UNALIGNED, to + 1, (char) elements);
        int headerBytes = headerBytes(fieldExpiry);
        PackedString.copyIn(array, value.packedOffset(), to + headerBytes, length - headerBytes);
    }

    /** Reads the cell's collection into a new object. */
    static PackableValue read(long address, PackableValue.Factory factory) {
        PackableValue value = factory.empty(type(address));
        int bytes = PackedString.valueLength(PackedString.header(address)) - HEADER_BYTES;
        readInto(value, address, new byte[bytes + PackableValue.SPARE_BYTES]);
        return value;
    }

    private static void readInto(PackableValue value, long address, byte[] array) {
        long header = PackedString.header(address);
        long from = PackedString.valueAddress(address, header);
        long fieldExpiry = nextFieldExpiryMillis(address);
        int bytes = PackedString.valueLength(header) - headerBytes(fieldExpiry);
        int at = value.unpack(array, ALL.get(JAVA_BYTE, from) & 0xff, elements(address), bytes);
        PackedString.copyOut(from + headerBytes(fieldExpiry), array, at, bytes);
        if (fieldExpiry != Long.MAX_VALUE) {
            value.unpackFieldExpiry(fieldExpiry);
        }
    }

    /** Reads collections one at a time into reused objects. Not thread-safe. */
    static final class Reader {
        private final PackableValue.Factory factory;
        private final byte[] buffer = new byte[PackableValue.BUFFER_BYTES];
        private final @Nullable PackableValue[] byType = new @Nullable PackableValue[TYPES.length];

        Reader(PackableValue.Factory factory) {
            this.factory = factory;
        }

        /**
         * Returns the cell's collection, valid until the next call unless it is {@link PackableValue#detach detached}.
         */
        PackableValue borrow(long address) {
            int code = typeCode(address);
            PackableValue value = byType[code];
            if (value == null || !value.borrowed) {
                value = factory.empty(TYPES[code]);
                value.borrowed = true;
                byType[code] = value;
            }
            // The previous collection may have outgrown the buffer before it shrank or was removed.
            value.releaseIfUnheld();
            readInto(value, address, buffer);
            return value;
        }

        /** Drops the reference to a value that may have grown large, so that the GC can collect it. */
        @SuppressWarnings("ReferenceEquality")
        void forget(PackableValue value) {
            for (int i = 0; i < byType.length; i++) {
                if (byType[i] == value) {
                    byType[i] = null;
                }
            }
        }
    }
}
