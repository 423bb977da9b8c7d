package dev.vedette.tools.compare;

import dev.vedette.syntax.ByteText;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the registers of a HyperLogLog string. Its other bytes are not content: {@code hll-sparse-max-bytes} selects the
 * encoding, and PFCOUNT stores its result in the header.
 */
final class SketchRegisters {

    private static final byte[] SIGNATURE = ByteText.bytes("HYLL");
    private static final int HEADER_BYTES = 16;
    private static final int COUNT = 1 << 14;
    private static final int DENSE_BITS = 6;

    private SketchRegisters() {}

    /** Returns one byte per register, or null unless the string is exactly one valid sketch. */
    static byte @Nullable [] of(byte[] value) {
        if (value.length < HEADER_BYTES || Arrays.mismatch(value, SIGNATURE) != SIGNATURE.length) {
            return null;
        }
        return switch (value[SIGNATURE.length]) {
            case 0 -> value.length == HEADER_BYTES + COUNT * DENSE_BITS / Byte.SIZE ? dense(value) : null;
            case 1 -> sparse(value);
            default -> null;
        };
    }

    private static byte[] dense(byte[] value) {
        byte[] registers = new byte[COUNT];
        for (int i = 0; i < COUNT; i++) {
            int at = HEADER_BYTES + i * DENSE_BITS / Byte.SIZE;
            int next = at + 1 < value.length ? Byte.toUnsignedInt(value[at + 1]) : 0;
            int bits = Byte.toUnsignedInt(value[at]) | (next << Byte.SIZE);
            registers[i] = (byte) ((bits >> (i * DENSE_BITS % Byte.SIZE)) & 0x3f);
        }
        return registers;
    }

    /** A run is 00nnnnnn or 01nnnnnn nnnnnnnn for n+1 zeros, or 1vvvvvnn for n+1 registers of v+1. */
    private static byte @Nullable [] sparse(byte[] value) {
        byte[] registers = new byte[COUNT];
        int filled = 0;
        int at = HEADER_BYTES;
        while (at < value.length && filled < COUNT) {
            int opcode = Byte.toUnsignedInt(value[at++]);
            if (opcode >= 0x80) {
                int end = filled + (opcode & 3) + 1;
                Arrays.fill(registers, filled, Math.min(end, COUNT), (byte) (((opcode >> 2) & 0x1f) + 1));
                filled = end;
            } else if (opcode < 0x40) {
                filled += opcode + 1;
            } else if (at < value.length) {
                filled += (((opcode & 0x3f) << Byte.SIZE) | Byte.toUnsignedInt(value[at++])) + 1;
            } else {
                return null;
            }
        }
        return filled == COUNT && at == value.length ? registers : null;
    }
}
