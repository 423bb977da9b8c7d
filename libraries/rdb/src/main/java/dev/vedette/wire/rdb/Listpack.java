package dev.vedette.wire.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jetbrains.annotations.ApiStatus;

/**
 * Static accessors that read a listpack, Redis's packed list of integers and strings, in place.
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
    public static final int COUNT_UNKNOWN = 0xffff;
    private static final int TEXT_32 = 0xF0;

    private static final VarHandle SHORTS =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Listpack() {}

    /** Returns the offset of the next element. */
    public static int next(byte[] pack, int at) {
        int bytes = elementBytes(pack, at);
        return at + bytes + backBytes(bytes);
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

    /** Returns the size of the backlen that follows an element of the given size. */
    public static int backBytes(int bytes) {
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
