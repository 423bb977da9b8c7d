package dev.vedette.wire.rdb;

import dev.vedette.syntax.Decimals;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jetbrains.annotations.ApiStatus;

/**
 * Static accessors that read and write a listpack, Redis's packed list of integers and strings, in place.
 *
 * <pre>
 *   | bytes : u32 | count : u16, 65535 = unknown | element | element | ... | 255 |
 *
 *   element = | encoding and data | backlen: their length, 7 bits per byte, read backwards |
 *
 *   0ddddddd                        integer 0..127
 *   10LLLLLL ...                    string of L bytes
 *   110ddddd dddddddd               signed 13-bit integer
 *   1110LLLL LLLLLLLL ...           string of L bytes
 *   11110000 L L L L ...            string of L bytes, little-endian length
 *   11110001 .. 11110100            integer of 2, 3, 4 or 8 bytes, little-endian
 * </pre>
 *
 * <p>Streams use this format so that a block is identical in memory and in an RDB file, and fills up at the same point
 * as in Redis. These methods do not validate; external data must be validated first. Elements are addressed by byte
 * offset.
 */
@ApiStatus.Internal
public final class Listpack {

    public static final int HEADER_BYTES = 6;
    public static final int END_BYTES = 1;
    /** The maximum encoded size of an integer. */
    public static final int INTEGER_BYTES_MAX = 10;

    static final int COUNT_UNKNOWN = 0xffff;
    private static final int TEXT_32 = 0xF0;

    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Listpack() {}

    // ------------------------------------------------------------------ header

    /** Returns the listpack's size in bytes. The array may be longer. */
    public static int bytes(byte[] pack) {
        return (int) INTS.get(pack, 0);
    }

    /** Returns the offset just past the last element. */
    public static int end(byte[] pack) {
        return bytes(pack) - END_BYTES;
    }

    /** Updates the header and terminator after appending {@code elements} elements that end at {@code end}. */
    public static void updateHeader(byte[] pack, int end, int elements) {
        int count = (short) SHORTS.get(pack, 4) & 0xffff;
        pack[end] = (byte) 0xff;
        INTS.set(pack, 0, end + END_BYTES);
        SHORTS.set(pack, 4, (short) Math.min(COUNT_UNKNOWN, count + elements));
    }

    // ------------------------------------------------------------------ reading

    /** Returns the offset of the next element. */
    public static int next(byte[] pack, int at) {
        int bytes = elementBytes(pack, at);
        return at + bytes + backBytes(bytes);
    }

    /** Returns the offset of the element that ends at {@code at}. */
    public static int previous(byte[] pack, int at) {
        int position = at - 1;
        int bytes = pack[position] & 0x7f;
        int shift = 7;
        while (pack[position] < 0) {
            position--;
            bytes |= (pack[position] & 0x7f) << shift;
            shift += 7;
        }
        return position - bytes;
    }

    public static boolean isInteger(byte[] pack, int at) {
        int kind = pack[at] & 0xff;
        return kind < 0x80 || kind >= 0xC0 && kind < 0xE0 || kind > TEXT_32;
    }

    /** Returns the value of the integer element at {@code at}. */
    public static long integer(byte[] pack, int at) {
        int kind = pack[at] & 0xff;
        if (kind < 0x80) {
            return kind;
        } else if (kind < 0xE0) {
            int thirteenBits = ((kind & 0x1f) << 8 | pack[at + 1] & 0xff) << 19;
            return thirteenBits >> 19;
        }
        return switch (kind) {
            case 0xF1 -> (short) SHORTS.get(pack, at + 1);
            case 0xF2 -> threeBytes(pack, at + 1);
            case 0xF3 -> (int) INTS.get(pack, at + 1);
            default -> (long) LONGS.get(pack, at + 1);
        };
    }

    private static int threeBytes(byte[] pack, int at) {
        return pack[at] & 0xff | (pack[at + 1] & 0xff) << 8 | pack[at + 2] << 16;
    }

    /** Returns the offset of a string element's content. */
    public static int textOffset(byte[] pack, int at) {
        int kind = pack[at] & 0xff;
        return at + (kind < 0xC0 ? 1 : kind < TEXT_32 ? 2 : 5);
    }

    /** Returns the length of a string element's content. */
    public static int textLength(byte[] pack, int at) {
        int kind = pack[at] & 0xff;
        if (kind < 0xC0) {
            return kind & 0x3f;
        }
        return kind < TEXT_32 ? (kind & 0x0f) << 8 | pack[at + 1] & 0xff : (int) INTS.get(pack, at + 1);
    }

    /** Returns the size of an element without its backlen. */
    static int elementBytes(byte[] pack, int at) {
        int kind = pack[at] & 0xff;
        if (kind < 0x80) {
            return 1;
        } else if (kind < 0xC0) {
            return 1 + (kind & 0x3f);
        } else if (kind < 0xE0) {
            return 2;
        } else if (kind < TEXT_32) {
            return 2 + ((kind & 0x0f) << 8 | pack[at + 1] & 0xff);
        }
        return switch (kind) {
            case TEXT_32 -> 5 + (int) INTS.get(pack, at + 1);
            case 0xF1 -> 3;
            case 0xF2 -> 4;
            case 0xF3 -> 5;
            default -> 9;
        };
    }

    /** Returns whether the element equals the given bytes. An integer element is compared as decimal text. */
    public static boolean elementEquals(byte[] pack, int at, byte[] array, int offset, int length) {
        if (!isInteger(pack, at)) {
            int from = textOffset(pack, at);
            return textLength(pack, at) == length
                    && java.util.Arrays.equals(pack, from, from + length, array, offset, offset + length);
        }
        return Decimals.isInteger(array, offset, length) && Decimals.parse(array, offset, length) == integer(pack, at);
    }

    // ------------------------------------------------------------------ writing

    /** Returns the encoded size of the integer, including its backlen. */
    public static int sizeOf(long number) {
        int bytes;
        if (number >= 0 && number <= 127) {
            bytes = 1;
        } else if (number >= -4096 && number <= 4095) {
            bytes = 2;
        } else if (number == (short) number) {
            bytes = 3;
        } else if (number >= -(1 << 23) && number < 1 << 23) {
            bytes = 4;
        } else {
            bytes = number == (int) number ? 5 : 9;
        }
        return bytes + 1;
    }

    /** Returns an upper bound on the encoded size of a value of the given length. */
    public static long sizeMax(int length) {
        return length + 10L;
    }

    /** Writes an integer element and returns its end offset. */
    public static int write(byte[] pack, int at, long number) {
        int bytes = sizeOf(number) - 1;
        switch (bytes) {
            case 1 -> pack[at] = (byte) number;
            case 2 -> {
                pack[at] = (byte) (0xC0 | number >> 8 & 0x1f);
                pack[at + 1] = (byte) number;
            }
            case 3 -> {
                pack[at] = (byte) 0xF1;
                SHORTS.set(pack, at + 1, (short) number);
            }
            case 4 -> {
                pack[at] = (byte) 0xF2;
                pack[at + 1] = (byte) number;
                pack[at + 2] = (byte) (number >> 8);
                pack[at + 3] = (byte) (number >> 16);
            }
            case 5 -> {
                pack[at] = (byte) 0xF3;
                INTS.set(pack, at + 1, (int) number);
            }
            default -> {
                pack[at] = (byte) 0xF4;
                LONGS.set(pack, at + 1, number);
            }
        }
        pack[at + bytes] = (byte) bytes;
        return at + bytes + 1;
    }

    /** Writes an element, encoded as an integer if possible, and returns its end offset. */
    public static int write(byte[] pack, int at, byte[] array, int offset, int length) {
        if (length <= Decimals.LENGTH_MAX && Decimals.isInteger(array, offset, length)) {
            return write(pack, at, Decimals.parse(array, offset, length));
        }
        int to = at;
        if (length < 64) {
            pack[to++] = (byte) (0x80 | length);
        } else if (length < 4096) {
            pack[to++] = (byte) (0xE0 | length >> 8);
            pack[to++] = (byte) length;
        } else {
            pack[to] = (byte) TEXT_32;
            INTS.set(pack, to + 1, length);
            to += 5;
        }
        System.arraycopy(array, offset, pack, to, length);
        to += length;
        return writeBack(pack, to, to - at);
    }

    private static int writeBack(byte[] pack, int at, int bytes) {
        int count = backBytes(bytes);
        for (int i = 0; i < count; i++) {
            int part = bytes >>> 7 * (count - 1 - i) & 0x7f;
            pack[at + i] = (byte) (i == 0 ? part : part | 0x80);
        }
        return at + count;
    }

    static int backBytes(int bytes) {
        if (bytes <= 127) {
            return 1;
        } else if (bytes < 16383) {
            return 2;
        } else if (bytes < 2097151) {
            return 3;
        }
        return bytes < 268435455 ? 4 : 5;
    }
}
