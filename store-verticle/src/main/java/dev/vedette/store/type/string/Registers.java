package dev.vedette.store.type.string;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The registers of a union of {@link HyperLogLog} sketches. Each word holds eight registers in its low 48 bits, which
 * are six bytes of the dense encoding, so a merge compares eight registers at once.
 */
final class Registers {

    private static final int BITS = 6;
    private static final int VALUES = 1 << BITS;
    private static final int WORD_SHIFT = 3;
    private static final int PER_WORD = 1 << WORD_SHIFT;
    private static final int WORDS = HyperLogLog.REGISTERS / PER_WORD;
    private static final int WORD_BYTES = 6;
    private static final int UNUSED_BYTES = Long.BYTES - WORD_BYTES;
    /** The highest bit of each register in a word. */
    private static final long HIGH_BITS = 0x820820820820L;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle CHARS = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);
    private static final ThreadLocal<long[]> SOURCE = ThreadLocal.withInitial(() -> new long[WORDS]);

    private final long[] words = new long[WORDS];

    int get(int register) {
        return value(words[register >>> WORD_SHIFT], register & PER_WORD - 1);
    }

    private static int value(long word, int index) {
        return (int) (word >>> index * BITS) & VALUES - 1;
    }

    /** Raises a register to at least {@code value}. */
    void raise(int register, int value) {
        long increase = Math.max(0, value - get(register));
        words[register >>> WORD_SHIFT] += increase << (register & PER_WORD - 1) * BITS;
    }

    /** Raises every register to its value in the dense encoding at {@code from}, which must follow a sketch's header. */
    void mergeDense(byte[] bytes, int from) {
        long[] source = SOURCE.get();
        readWords(bytes, from, source);
        mergeWords(source);
    }

    /** Loads each six bytes into the high bits of a word. */
    private static void readWords(byte[] bytes, int from, long[] source) {
        for (int i = 0, at = from - UNUSED_BYTES; i < WORDS; i++, at += WORD_BYTES) {
            source[i] = (long) LONGS.get(bytes, at);
        }
    }

    /** Separate from the loads, so that the JIT can vectorize it. */
    private void mergeWords(long[] source) {
        for (int i = 0; i < WORDS; i++) {
            words[i] = max(words[i], source[i] >>> UNUSED_BYTES * Byte.SIZE);
        }
    }

    /** Returns the larger of each pair of registers. */
    private static long max(long a, long b) {
        long different = a ^ b;
        // A high bit absorbs the borrow, so it stays set if the five lower bits of a are at least those of b.
        long lowOrder = (a | HIGH_BITS) - (b & ~HIGH_BITS);
        long takesA = (different & a | ~different & lowOrder) & HIGH_BITS;
        long mask = (takesA << 1) - (takesA >>> BITS - 1);
        return b ^ different & mask;
    }

    void writeDense(byte[] bytes, int from) {
        for (int i = 0, at = from; i < WORDS; i++, at += WORD_BYTES) {
            INTS.set(bytes, at, (int) words[i]);
            CHARS.set(bytes, at + Integer.BYTES, (char) (words[i] >>> Integer.SIZE));
        }
    }

    /** Returns the number of registers that have each value. */
    int[] histogram() {
        // Most values are equal. A table per position in the word keeps each increment from waiting for the last.
        int[] tables = new int[PER_WORD * VALUES];
        for (long word : words) {
            if (word == 0) {
                tables[0] += PER_WORD;
                continue;
            }
            for (int index = 0; index < PER_WORD; index++) {
                tables[index * VALUES + value(word, index)]++;
            }
        }
        int[] histogram = new int[VALUES];
        for (int i = 0; i < tables.length; i++) {
            histogram[i % VALUES] += tables[i];
        }
        return histogram;
    }
}
