package dev.vedette.store.type.stream;

import dev.vedette.keyspace.Blob;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.rdb.Listpack;

/** Reads and writes the elements of a valid {@link Listpack} in a blob. Elements are addressed by byte offset. */
final class BlobListpack {

    private static final int TEXT_6 = 0x80;
    private static final int INTEGER_13 = 0xC0;
    private static final int TEXT_12 = 0xE0;
    private static final int TEXT_32 = 0xF0;
    private static final int INTEGER_64 = 0xF4;

    private BlobListpack() {}

    // ------------------------------------------------------------------ reading

    private static int kind(Blob pack, int at) {
        return pack.get(at) & 0xff;
    }

    /** Returns the offset of the next element. */
    static int next(Blob pack, int at) {
        int kind = kind(pack, at);
        return at + (kind < TEXT_6 ? 2 : size(pack, at, kind));
    }

    private static int size(Blob pack, int at, int kind) {
        if (isInteger(kind)) {
            return kind < TEXT_12 ? 3 : 2 + integerBytes(kind);
        }
        int bytes = textHeaderBytes(kind) + textLength(pack, at, kind);
        return bytes + Listpack.backBytes(bytes);
    }

    /** Returns the offset of the element that ends at {@code end}. */
    static int previous(Blob pack, int end) {
        int bytes = 0;
        for (int at = end - 1, shift = 0; ; at--, shift += 7) {
            byte part = pack.get(at);
            bytes |= (part & 0x7f) << shift;
            if (part >= 0) {
                return at - bytes;
            }
        }
    }

    static boolean isInteger(Blob pack, int at) {
        return isInteger(kind(pack, at));
    }

    private static boolean isInteger(int kind) {
        return kind < TEXT_6 || kind >= INTEGER_13 && kind < TEXT_12 || kind > TEXT_32;
    }

    /** Returns the value of an integer element. */
    static long integer(Blob pack, int at) {
        int kind = kind(pack, at);
        return kind < TEXT_6 ? kind : wideInteger(pack, at, kind);
    }

    private static long wideInteger(Blob pack, int at, int kind) {
        if (kind < TEXT_12) {
            return (long) (kind << 8 | kind(pack, at + 1)) << 51 >> 51;
        }
        // Reads the word that ends with the number. The listpack's header keeps that word within the blob.
        int missing = Long.BYTES - integerBytes(kind);
        return pack.getLong(at + 1 - missing) >> Byte.SIZE * missing;
    }

    /** Returns the offset of an integer element's least significant byte. */
    static int lowByteOffset(Blob pack, int at) {
        return kind(pack, at) < TEXT_6 ? at : at + 1;
    }

    private static int integerBytes(int kind) {
        return kind == INTEGER_64 ? Long.BYTES : kind - TEXT_32 + 1;
    }

    /** Returns the offset of a string element's content. */
    static int textOffset(Blob pack, int at) {
        return at + textHeaderBytes(kind(pack, at));
    }

    private static int textHeaderBytes(int kind) {
        return kind < TEXT_12 ? 1 : kind < TEXT_32 ? 2 : 5;
    }

    /** Returns the length of a string element's content. */
    static int textLength(Blob pack, int at) {
        return textLength(pack, at, kind(pack, at));
    }

    private static int textLength(Blob pack, int at, int kind) {
        if (kind < TEXT_12) {
            return kind & 0x3f;
        }
        return kind < TEXT_32 ? (kind & 0x0f) << 8 | kind(pack, at + 1) : pack.getInt(at + 1);
    }

    /** Returns whether the element equals the given bytes. An integer element is compared as decimal text. */
    static boolean matches(Blob pack, int at, byte[] array, int offset, int length) {
        int kind = kind(pack, at);
        return isInteger(kind)
                ? isDecimal(array, offset, length) && Decimals.parse(array, offset, length) == integer(pack, at)
                : pack.compare(at + textHeaderBytes(kind), textLength(pack, at, kind), array, offset, length) == 0;
    }

    private static boolean isDecimal(byte[] array, int offset, int length) {
        return length <= Decimals.LENGTH_MAX && Decimals.isInteger(array, offset, length);
    }

    // ------------------------------------------------------------------ writing

    /** Returns the encoded size of the integer, including its backlen. */
    static int sizeOf(long number) {
        if (number >= 0 && number < TEXT_6) {
            return 2;
        }
        int bits = Long.SIZE + 1 - Long.numberOfLeadingZeros(number < 0 ? ~number : number);
        return bits <= 13 ? 3 : 2 + (bits <= Integer.SIZE ? Math.ceilDiv(bits, Byte.SIZE) : Long.BYTES);
    }

    /** Returns the encoded size of a string, including its backlen. An integer with as many digits is no larger. */
    static int sizeOfText(int length) {
        int bytes = textHeaderBytes(textKind(length)) + length;
        return bytes + Listpack.backBytes(bytes);
    }

    private static int textKind(int length) {
        return length < 64 ? TEXT_6 | length : length < 4096 ? TEXT_12 | length >> 8 : TEXT_32;
    }

    /** Writes an integer element and returns its end offset. */
    static int write(Blob pack, int at, long number) {
        if (number < 0 || number >= TEXT_6) {
            return writeWide(pack, at, number);
        }
        pack.setChar(at, (char) (1 << 8 | number));
        return at + 2;
    }

    private static int writeWide(Blob pack, int at, long number) {
        int bytes = sizeOf(number) - 2;
        long kind = bytes == 1 ? INTEGER_13 | number >> 8 & 0x1f : Math.min(INTEGER_64, TEXT_32 + bytes - 1);
        pack.set(at, (byte) kind);
        for (int i = 0; i < bytes; i++) {
            pack.set(at + 1 + i, (byte) (number >> Byte.SIZE * i));
        }
        pack.set(at + 1 + bytes, (byte) (1 + bytes));
        return at + 2 + bytes;
    }

    /** Writes an element, encoded as an integer if possible, and returns its end offset. */
    static int write(Blob pack, int at, byte[] array, int offset, int length) {
        if (isDecimal(array, offset, length)) {
            return write(pack, at, Decimals.parse(array, offset, length));
        }
        int kind = textKind(length);
        pack.set(at, (byte) kind);
        if (kind == TEXT_32) {
            pack.setInt(at + 1, length);
        } else if (kind >= TEXT_12) {
            pack.set(at + 1, (byte) length);
        }
        pack.write(at + textHeaderBytes(kind), array, offset, length);
        int bytes = textHeaderBytes(kind) + length;
        int count = Listpack.backBytes(bytes);
        for (int i = 0; i < count; i++) {
            int part = bytes >>> 7 * (count - 1 - i) & 0x7f;
            pack.set(at + bytes + i, (byte) (i == 0 ? part : part | 0x80));
        }
        return at + bytes + count;
    }
}
