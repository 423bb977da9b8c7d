package dev.vedette.wire.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The RDB checksum: CRC-64 with the Jones polynomial 0xad93d23594c935a9, reflected, with initial value 0 and no final
 * XOR. The check value for the ASCII string {@code 123456789} is 0xe9c6d914c4b8d9ca.
 *
 * <p>Uses the slicing-by-8 algorithm, which processes eight bytes per step with eight lookup tables. Long input is
 * braided, as in zlib: four independent checksums each take every fourth word, so that their lookups overlap.
 */
public final class Crc64 {

    private static final long POLYNOMIAL_REFLECTED = Long.reverse(0xad93d23594c935a9L);
    private static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BRAID_BYTES = 4 * Long.BYTES;
    private static final long[] TABLE = tables();
    /** Like {@link #TABLE}, for a word that three words of zeros follow. */
    private static final long[] BRAID = Arrays.stream(TABLE)
            .map(crc -> step(TABLE, step(TABLE, step(TABLE, crc))))
            .toArray();

    private Crc64() {}

    private static long[] tables() {
        long[] table = new long[8 * 256];
        for (int i = 0; i < 256; i++) {
            long crc = i;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL_REFLECTED;
            }
            table[i] = crc;
        }
        for (int k = 1; k < 8; k++) {
            for (int i = 0; i < 256; i++) {
                long before = table[(k - 1) * 256 + i];
                table[k * 256 + i] = table[(int) before & 0xff] ^ (before >>> 8);
            }
        }
        return table;
    }

    /** Returns {@code crc} updated with the given bytes. Pass 0 for the first call. */
    public static long update(long crc, byte[] array, int offset, int length) {
        int at = offset;
        int end = offset + length;
        if (length >= 2 * BRAID_BYTES) {
            long second = 0;
            long third = 0;
            long fourth = 0;
            for (; at <= end - 2 * BRAID_BYTES; at += BRAID_BYTES) {
                crc = step(BRAID, crc ^ word(array, at));
                second = step(BRAID, second ^ word(array, at + 8));
                third = step(BRAID, third ^ word(array, at + 16));
                fourth = step(BRAID, fourth ^ word(array, at + 24));
            }
            crc = step(TABLE, crc ^ word(array, at));
            crc = step(TABLE, crc ^ second ^ word(array, at + 8));
            crc = step(TABLE, crc ^ third ^ word(array, at + 16));
            crc = step(TABLE, crc ^ fourth ^ word(array, at + 24));
            at += BRAID_BYTES;
        }
        for (; end - at >= Long.BYTES; at += Long.BYTES) {
            crc = step(TABLE, crc ^ word(array, at));
        }
        while (at < end) {
            crc = TABLE[((int) crc ^ array[at++]) & 0xff] ^ (crc >>> 8);
        }
        return crc;
    }

    private static long word(byte[] array, int at) {
        return (long) LONG_LE.get(array, at);
    }

    private static long step(long[] table, long x) {
        return table[7 * 256 + ((int) x & 0xff)]
                ^ table[6 * 256 + ((int) (x >>> 8) & 0xff)]
                ^ table[5 * 256 + ((int) (x >>> 16) & 0xff)]
                ^ table[4 * 256 + ((int) (x >>> 24) & 0xff)]
                ^ table[3 * 256 + ((int) (x >>> 32) & 0xff)]
                ^ table[2 * 256 + ((int) (x >>> 40) & 0xff)]
                ^ table[256 + ((int) (x >>> 48) & 0xff)]
                ^ table[(int) (x >>> 56)];
    }
}
