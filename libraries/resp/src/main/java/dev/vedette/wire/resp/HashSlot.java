package dev.vedette.wire.resp;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jetbrains.annotations.ApiStatus;

/**
 * Maps a key to its Redis Cluster hash slot: the CRC-16 (XMODEM) of the key, modulo 16,384. If the key has a non-empty
 * hash tag, the text between its first <code>{</code> and the next <code>}</code>, only the tag counts.
 */
@ApiStatus.Internal
public final class HashSlot {

    public static final int BITS = 14;
    public static final int COUNT = 1 << BITS;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int POLYNOMIAL = 0x1021;
    private static final long EACH_BYTE = 0x0101010101010101L;

    /** Row {@code n} holds the CRC of each byte followed by {@code n} zero bytes, for slicing by eight. */
    private static final char[] TABLE = table();

    private HashSlot() {}

    public static int of(byte[] key) {
        return of(key, 0, key.length);
    }

    /** Returns the slot of {@code length} bytes of {@code array}, starting at {@code offset}. */
    public static int of(byte[] array, int offset, int length) {
        int end = offset + length;
        int open = indexOf(array, offset, end, '{');
        if (open >= 0) {
            int close = indexOf(array, open + 1, end, '}');
            if (close > open + 1) {
                return crc(array, open + 1, close) & COUNT - 1;
            }
        }
        return crc(array, offset, end) & COUNT - 1;
    }

    /** Compares eight bytes at once. */
    private static int indexOf(byte[] array, int from, int end, char wanted) {
        int at = from;
        for (; end - at >= Long.BYTES; at += Long.BYTES) {
            long differing = (long) LONGS.get(array, at) ^ wanted * EACH_BYTE;
            long equal = differing - EACH_BYTE & ~differing & EACH_BYTE << 7;
            if (equal != 0) {
                return at + (Long.numberOfTrailingZeros(equal) >>> 3);
            }
        }
        for (; at < end; at++) {
            if (array[at] == wanted) {
                return at;
            }
        }
        return -1;
    }

    private static int crc(byte[] array, int from, int end) {
        int crc = 0;
        int at = from;
        for (; end - at >= Long.BYTES; at += Long.BYTES) {
            long bytes = (long) LONGS.get(array, at);
            crc = row(7, bytes ^ crc >>> 8)
                    ^ row(6, bytes >>> 8 ^ crc)
                    ^ row(5, bytes >>> 16)
                    ^ row(4, bytes >>> 24)
                    ^ row(3, bytes >>> 32)
                    ^ row(2, bytes >>> 40)
                    ^ row(1, bytes >>> 48)
                    ^ row(0, bytes >>> 56);
        }
        for (; end - at >= 2; at += 2) {
            crc = row(1, array[at] ^ crc >>> 8) ^ row(0, array[at + 1] ^ crc);
        }
        return at < end ? crc << 8 & 0xffff ^ row(0, array[at] ^ crc >>> 8) : crc;
    }

    private static int row(int zeros, long lowByte) {
        return TABLE[zeros << 8 | (int) lowByte & 0xff];
    }

    private static char[] table() {
        char[] table = new char[Long.BYTES << 8];
        for (int value = 0; value < 256; value++) {
            int crc = value << 8;
            for (int zeros = 0; zeros < Long.BYTES; zeros++) {
                for (int bit = 0; bit < Byte.SIZE; bit++) {
                    crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ POLYNOMIAL;
                }
                table[zeros << 8 | value] = (char) crc;
            }
        }
        return table;
    }
}
