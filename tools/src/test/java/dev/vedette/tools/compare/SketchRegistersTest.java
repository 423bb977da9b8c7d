package dev.vedette.tools.compare;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.syntax.ByteText;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SketchRegistersTest {

    private static final int COUNT = 16_384;

    @Test
    void bothEncodingsGiveTheRegistersAndAnyOtherLengthGivesNone() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            byte[] registers = new byte[COUNT];
            byte[] sparse = randomSparse(random, registers);
            for (byte[] sketch : new byte[][] {sparse, dense(random, registers)}) {
                assertArrayEquals(registers, SketchRegisters.of(sketch), "seed " + seed);
                assertNull(SketchRegisters.of(Arrays.copyOf(sketch, random.nextInt(sketch.length))), "seed " + seed);
                assertNull(SketchRegisters.of(Arrays.copyOf(sketch, sketch.length + 1)), "seed " + seed);
            }
        }
    }

    private static byte[] randomSparse(Random random, byte[] registers) {
        ByteArrayOutputStream sketch = header(random, 1);
        for (int at = 0; at < COUNT; ) {
            int kind = random.nextInt(3);
            int run = 1 + random.nextInt(Math.min(COUNT - at, kind == 0 ? 4 : kind == 1 ? 64 : 1000));
            if (kind == 0) {
                int value = 1 + random.nextInt(32);
                Arrays.fill(registers, at, at + run, (byte) value);
                sketch.write(0x80 + 4 * (value - 1) + run - 1);
            } else {
                if (kind == 2) {
                    sketch.write(0x40 + (run - 1) / 256);
                }
                sketch.write(run - 1);
            }
            at += run;
        }
        return sketch.toByteArray();
    }

    private static byte[] dense(Random random, byte[] registers) {
        BitSet bits = new BitSet();
        for (int bit = 0; bit < 6 * COUNT; bit++) {
            bits.set(bit, ((registers[bit / 6] >> (bit % 6)) & 1) == 1);
        }
        ByteArrayOutputStream sketch = header(random, 0);
        sketch.writeBytes(Arrays.copyOf(bits.toByteArray(), 6 * COUNT / 8));
        return sketch.toByteArray();
    }

    private static ByteArrayOutputStream header(Random random, int encoding) {
        ByteArrayOutputStream sketch = new ByteArrayOutputStream();
        sketch.writeBytes(ByteText.bytes("HYLL" + (char) encoding + "\0\0\0"));
        random.ints(8).forEach(sketch::write);
        return sketch;
    }
}
