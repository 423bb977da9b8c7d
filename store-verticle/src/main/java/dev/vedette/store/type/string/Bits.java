package dev.vedette.store.type.string;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Bit operations on strings. Bit 0 is the most significant bit of the first byte. Bits past the end read as 0.
 *
 * <pre>
 *   byte      0               1
 *   bit       0 1 2 3 4 5 6 7 8 9 ...
 *             |-----------------|      a field of ten bits at bit 0 is a big-endian number across the two bytes
 * </pre>
 */
final class Bits {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private Bits() {}

    /** Counts the 1 bits in the range {@code [first, end)} of the string that starts at {@code offset}. */
    static long count(byte[] array, int offset, long first, long end) {
        if (first >= end) {
            return 0;
        }
        int firstByte = offset + (int) (first >>> 3);
        int lastByte = offset + (int) (end - 1 >>> 3);
        int head = 0xff >>> (first & 7);
        int tail = 0xff << 7 - (end - 1 & 7);
        if (firstByte == lastByte) {
            return Integer.bitCount(array[firstByte] & head & tail & 0xff);
        }
        return Integer.bitCount(array[firstByte] & head)
                + countBytes(array, firstByte + 1, lastByte)
                + Integer.bitCount(array[lastByte] & tail & 0xff);
    }

    private static long countBytes(byte[] array, int from, int to) {
        long count = 0;
        int at = from;
        // Four independent counts per step keep the CPU's pipeline full.
        for (; at < to - 31; at += 32) {
            count += countWord(array, at)
                    + countWord(array, at + 8)
                    + countWord(array, at + 16)
                    + countWord(array, at + 24);
        }
        for (; at < to; at++) {
            count += Integer.bitCount(array[at] & 0xff);
        }
        return count;
    }

    private static int countWord(byte[] array, int at) {
        return Long.bitCount((long) LONGS.get(array, at));
    }

    /** Returns the position of the first 1 bit (or 0 bit if {@code one} is false) in {@code [first, end)}, or -1. */
    static long find(byte[] array, int offset, long first, long end, boolean one) {
        byte skipped = (byte) (one ? 0 : 0xff);
        long at = first;
        while (at < end) {
            int index = offset + (int) (at >>> 3);
            if ((at & 7) == 0 && end - at >= 8 && array[index] == skipped) {
                at += 8L * runLength(array, index, offset + (int) (end >>> 3));
            } else if ((array[index] >> 7 - (at & 7) & 1) == (one ? 1 : 0)) {
                return at;
            } else {
                at++;
            }
        }
        return -1;
    }

    /** Counts the equal bytes at the start of a range, by comparing the range with itself one byte further on. */
    private static int runLength(byte[] array, int from, int to) {
        int last = Arrays.mismatch(array, from, to - 1, array, from + 1, to);
        return last < 0 ? to - from : last + 1;
    }

    /** Returns the mask that selects a bit in its byte. */
    static int mask(long bit) {
        return 0x80 >>> (bit & 7);
    }

    /** Reads an unsigned integer of {@code width} (1 to 64) bits starting at {@code bit}. */
    static long field(byte[] array, int offset, int length, long bit, int width) {
        long value = 0;
        long at = bit;
        int left = width;
        while (left > 0) {
            int inByte = (int) (at & 7);
            int taken = Math.min(8 - inByte, left);
            long index = at >>> 3;
            int octet = index < length ? array[offset + (int) index] & 0xff : 0;
            value = value << taken | octet >>> 8 - inByte - taken & (1 << taken) - 1;
            at += taken;
            left -= taken;
        }
        return value;
    }

    /** Like {@link #field}, but reads a two's complement integer. */
    static long signedField(byte[] array, int offset, int length, long bit, int width) {
        int unused = 64 - width;
        return field(array, offset, length, bit, width) << unused >> unused;
    }

    /**
     * Writes the low {@code width} (1 to 64) bits of a value starting at {@code bit}. The field must fit in the array.
     */
    static void setField(byte[] array, int offset, long bit, int width, long value) {
        long at = bit;
        int left = width;
        while (left > 0) {
            int inByte = (int) (at & 7);
            int taken = Math.min(8 - inByte, left);
            int index = offset + (int) (at >>> 3);
            int shift = 8 - inByte - taken;
            int mask = (1 << taken) - 1;
            int part = (int) (value >>> left - taken) & mask;
            array[index] = (byte) (array[index] & ~(mask << shift) | part << shift);
            at += taken;
            left -= taken;
        }
    }
}
