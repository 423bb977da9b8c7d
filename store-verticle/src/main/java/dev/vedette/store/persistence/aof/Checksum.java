package dev.vedette.store.persistence.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The length and CRC-32C of a byte sequence. Unlike {@link CRC32C} it is immutable, so a failed write can be rolled back.
 * The RDB format's CRC-64 is unsuitable here: over a whole RDB file, trailer included, it is always zero.
 */
record Checksum(long length, int crc) {

    static final Checksum EMPTY = new Checksum(0, 0);

    /** CRC-32C polynomial. The top bit is the coefficient of x^0. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int READ_BYTES = 256 * 1024;

    /** Entry i is x^(8 * 2^i) modulo the polynomial: the factor that moves a CRC past 2^i bytes. */
    private static final int[] SHIFTS = shifts();

    /** Returns the checksum of the remaining bytes, without consuming them. */
    static Checksum of(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return new Checksum(bytes.remaining(), (int) crc.getValue());
    }

    /** Returns the checksum of the first {@code limit} bytes of a file, or of the whole file if it is shorter. */
    static Checksum of(Path file, long limit) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            CRC32C crc = new CRC32C();
            ByteBuffer block = ByteBuffer.allocate(READ_BYTES);
            long length = 0;
            while (length < limit
                    && channel.read(block.clear().limit((int) Math.min(READ_BYTES, limit - length))) >= 0) {
                length += block.position();
                crc.update(block.flip());
            }
            return new Checksum(length, (int) crc.getValue());
        }
    }

    /** Returns the checksum of this sequence followed by {@code next}. */
    Checksum plus(Checksum next) {
        int shifted = crc;
        for (long bits = next.length; bits != 0; bits &= bits - 1) {
            shifted = multiply(shifted, SHIFTS[Long.numberOfTrailingZeros(bits)]);
        }
        return new Checksum(length + next.length, shifted ^ next.crc);
    }

    private static int[] shifts() {
        int[] shifts = new int[Long.SIZE];
        shifts[0] = Integer.MIN_VALUE >>> Byte.SIZE;
        for (int i = 1; i < shifts.length; i++) {
            shifts[i] = multiply(shifts[i - 1], shifts[i - 1]);
        }
        return shifts;
    }

    /** Multiplies two polynomials over GF(2) modulo {@link #POLYNOMIAL}. */
    private static int multiply(int left, int right) {
        int product = 0;
        int term = right;
        for (int bits = left; bits != 0; bits <<= 1) {
            product ^= term & (bits >> 31);
            term = (term >>> 1) ^ (POLYNOMIAL & -(term & 1));
        }
        return product;
    }
}
