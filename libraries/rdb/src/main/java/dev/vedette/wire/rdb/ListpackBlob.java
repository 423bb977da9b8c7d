package dev.vedette.wire.rdb;

import dev.vedette.syntax.Decimals;

/** Validates and reads a {@link Listpack}, the encoding of small collections since Redis 7, and of stream blocks. */
final class ListpackBlob extends PackedBlob {

    private static final int END = 0xff;

    private final int size;

    ListpackBlob(byte[] bytes) {
        this(bytes, bytes.length);
    }

    /** Reads only the first {@code size} bytes of the array. */
    ListpackBlob(byte[] bytes, int size) {
        super(bytes);
        this.size = size;
    }

    @Override
    int validate() {
        if (size < Listpack.HEADER_BYTES + 1 || (int) INT_LE.get(bytes, 0) != size || unsigned(size - 1) != END) {
            return -1;
        }
        int declared = (short) SHORT_LE.get(bytes, 4) & 0xffff;
        int last = size - 1;
        int count = 0;
        at = Listpack.HEADER_BYTES;
        while (at < last) {
            int headBytes = headBytes(unsigned(at));
            if (headBytes == 0 || at + headBytes > last) {
                return -1;
            }
            int length = Listpack.elementBytes(bytes, at);
            int backBytes = Listpack.backBytes(length);
            // A string of 2 GiB or more overflows to less than its header.
            if (length < headBytes || length > last - at - backBytes || !backLengthIs(length, at + length, backBytes)) {
                return -1;
            }
            at += length + backBytes;
            count++;
        }
        if (declared != Listpack.COUNT_UNKNOWN && declared != count) {
            return -1;
        }
        at = Listpack.HEADER_BYTES;
        return count;
    }

    @Override
    boolean hasNext() {
        return at < size - 1;
    }

    @Override
    byte[] next() {
        if (isInteger()) {
            return Decimals.bytes(nextInteger());
        }
        int start = at;
        skip();
        return copy(Listpack.textOffset(bytes, start), Listpack.textLength(bytes, start));
    }

    /** Skips the next element. */
    void skip() {
        at = Listpack.next(bytes, at);
    }

    /** Returns true if the next element is an integer. */
    boolean isInteger() {
        return Listpack.isInteger(bytes, at);
    }

    /** Reads the next element, which must be an integer. */
    long nextInteger() {
        int start = at;
        skip();
        return Listpack.integer(bytes, start);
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
