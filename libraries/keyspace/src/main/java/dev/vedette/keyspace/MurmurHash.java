package dev.vedette.keyspace;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Austin Appleby's MurmurHash2 functions. Stored values depend on their exact results. */
public final class MurmurHash {

    public static final long FACTOR_64 = 0xc6a4a7935bd1e995L;
    public static final int FACTOR_32 = 0x5bd1e995;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private MurmurHash() {}

    /** MurmurHash64A. */
    public static long hash64(byte[] array, int from, int count, long seed) {
        long h = seed ^ count * FACTOR_64;
        int at = from;
        int wordsEnd = from + (count & ~7);
        for (; at < wordsEnd; at += 8) {
            long k = (long) LONGS.get(array, at) * FACTOR_64;
            k ^= k >>> 47;
            h = (h ^ k * FACTOR_64) * FACTOR_64;
        }
        if ((count & 7) != 0) {
            for (int i = (count & 7) - 1; i >= 0; i--) {
                h ^= (array[at + i] & 0xffL) << 8 * i;
            }
            h *= FACTOR_64;
        }
        h = (h ^ h >>> 47) * FACTOR_64;
        return h ^ h >>> 47;
    }

    /** The 32-bit MurmurHash2. */
    public static int hash32(byte[] array, int from, int count, int seed) {
        int h = seed ^ count;
        int at = from;
        int wordsEnd = from + (count & ~3);
        for (; at < wordsEnd; at += 4) {
            int k = (int) INTS.get(array, at) * FACTOR_32;
            k ^= k >>> 24;
            h = h * FACTOR_32 ^ k * FACTOR_32;
        }
        if ((count & 3) != 0) {
            for (int i = (count & 3) - 1; i >= 0; i--) {
                h ^= (array[at + i] & 0xff) << 8 * i;
            }
            h *= FACTOR_32;
        }
        h = (h ^ h >>> 13) * FACTOR_32;
        return h ^ h >>> 15;
    }
}
