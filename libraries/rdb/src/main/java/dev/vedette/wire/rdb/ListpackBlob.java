package dev.vedette.wire.rdb;

/**
 * Reads a listpack, the compact encoding of small collections since Redis 7, and of stream blocks.
 *
 * <pre>
 *   | bytes : u32 | count : u16, 65535 = unknown | entry | entry | ... | 255 |
 *
 *   entry = | encoding and data | their length, seven bits per byte, read backwards |
 *
 *   0ddddddd                        an integer 0..127
 *   10LLLLLL ...                    a string of L bytes
 *   110ddddd dddddddd               a signed 13-bit integer
 *   1110LLLL LLLLLLLL ...           a string of L bytes
 *   11110000 L L L L ...            a string of L bytes, little endian
 *   11110001 .. 11110100            an integer of 2, 3, 4 or 8 bytes, little endian
 * </pre>
 */
final class ListpackBlob extends PackedBlob {

    private static final int HEADER_BYTES = 6;
    private static final int COUNT_UNKNOWN = 0xffff;
    private static final int END = 0xff;

    ListpackBlob(byte[] bytes) {
        super(bytes);
    }

    @Override
    int validate() {
        int size = bytes.length;
        if (size < HEADER_BYTES + 1 || (int) INT_LE.get(bytes, 0) != size || unsigned(size - 1) != END) {
            return -1;
        }
        int declared = (short) SHORT_LE.get(bytes, 4) & 0xffff;
        int last = size - 1;
        int count = 0;
        at = HEADER_BYTES;
        while (at < last) {
            int headBytes = headBytes(unsigned(at));
            if (headBytes == 0 || at + headBytes > last) {
                return -1;
            }
            long length = headBytes + dataBytes(at);
            int backBytes = backBytes(length);
            if (at + length + backBytes > last || !backLengthIs(length, at + (int) length, backBytes)) {
                return -1;
            }
            at += (int) length + backBytes;
            count++;
        }
        if (declared != COUNT_UNKNOWN && declared != count) {
            return -1;
        }
        at = HEADER_BYTES;
        return count;
    }

    @Override
    boolean hasNext() {
        return at < bytes.length - 1;
    }

    @Override
    byte[] next() {
        if (isInteger()) {
            return decimal(nextInteger());
        }
        int start = at;
        int headBytes = headBytes(unsigned(start));
        skip();
        return copy(start + headBytes, (int) dataBytes(start));
    }

    /** Skips the next element. */
    void skip() {
        int length = headBytes(unsigned(at)) + (int) dataBytes(at);
        at += length + backBytes(length);
    }

    /** Returns true if the next element is an integer. */
    boolean isInteger() {
        int head = unsigned(at);
        return head < 0x80 || head >= 0xC0 && head < 0xE0 || head > 0xF0;
    }

    /** Reads the next element, which must be an integer. */
    long nextInteger() {
        int start = at;
        int head = unsigned(start);
        skip();
        if (head < 0x80) {
            return head;
        } else if (head < 0xE0) {
            int thirteenBits = acrossTwo(start, 5) << 19;
            return thirteenBits >> 19;
        }
        return switch (head) {
            case 0xF1 -> (short) SHORT_LE.get(bytes, start + 1);
            case 0xF2 -> int24(start + 1);
            case 0xF3 -> (int) INT_LE.get(bytes, start + 1);
            default -> (long) LONG_LE.get(bytes, start + 1);
        };
    }

    /** Returns the size of an entry's header, given its first byte, or 0 for an invalid encoding. */
    private static int headBytes(int head) {
        if (head < 0xE0) {
            return 1;
        } else if (head < 0xF0) {
            return 2;
        } else if (head == 0xF0) {
            return 5;
        }
        return head <= 0xF4 ? 1 : 0;
    }

    /** Returns the size of the entry's data, excluding its header. */
    private long dataBytes(int start) {
        int head = unsigned(start);
        if (head < 0x80) {
            return 0;
        } else if (head < 0xC0) {
            return head & 0x3f;
        } else if (head < 0xE0) {
            return 1;
        } else if (head < 0xF0) {
            return acrossTwo(start, 4);
        }
        return switch (head) {
            case 0xF0 -> (int) INT_LE.get(bytes, start + 1) & 0xffff_ffffL;
            case 0xF1 -> 2;
            case 0xF2 -> 3;
            case 0xF3 -> 4;
            default -> 8;
        };
    }

    private static int backBytes(long length) {
        if (length <= 127) {
            return 1;
        } else if (length < 16383) {
            return 2;
        } else if (length < 2097151) {
            return 3;
        }
        return length < 268435455 ? 4 : 5;
    }

    private boolean backLengthIs(long length, int from, int count) {
        long value = 0;
        for (int i = 0; i < count; i++) {
            int part = unsigned(from + count - 1 - i);
            value |= (long) (part & 0x7f) << (7 * i);
            boolean more = (part & 0x80) != 0;
            if (more != (i < count - 1)) {
                return false;
            }
        }
        return value == length;
    }
}
