package dev.vedette.store.type.string;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.type.string.HyperLogLog.CorruptException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HyperLogLogTest {

    private static final int SPARSE_MAX = 3000;

    private static byte[] element(int number) {
        return ("element " + number).getBytes(StandardCharsets.US_ASCII);
    }

    private static HyperLogLog of(int elements, int sparseMax) throws CorruptException {
        HyperLogLog sketch = HyperLogLog.empty();
        for (int i = 0; i < elements; i++) {
            byte[] element = element(i);
            sketch.add(element, 0, element.length, sparseMax);
        }
        return sketch;
    }

    @Test
    void aSparseSketchGrowsDenseAtItsLimitAndKeepsItsRegisters() throws CorruptException {
        HyperLogLog sparse = of(2000, Integer.MAX_VALUE);
        HyperLogLog dense = of(2000, SPARSE_MAX);
        assertFalse(sparse.isDense());
        assertTrue(dense.isDense());
        assertEquals(HyperLogLog.DENSE_BYTES, dense.toBytes().length);
        assertArrayEquals(values(sparse.registers()), values(dense.registers()));
        assertEquals(sparse.cardinality(), dense.cardinality());
        assertEquals(HyperLogLog.cardinality(sparse.registers().histogram()), dense.cardinality());
    }

    private static int[] values(Registers registers) {
        return IntStream.range(0, HyperLogLog.REGISTERS).map(registers::get).toArray();
    }

    @Test
    void aUnionOfDenseAndSparseSketchesHasTheMaximumOfEachRegister() throws CorruptException {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            int[] expected = new int[HyperLogLog.REGISTERS];
            HyperLogLog oneByOne = HyperLogLog.empty();
            oneByOne.makeDense();
            Registers union = new Registers();
            for (int source = 0; source < 4; source++) {
                boolean dense = random.nextBoolean();
                HyperLogLog sketch = HyperLogLog.empty();
                for (int i = 0; i < (dense ? 20_000 : 500); i++) {
                    int register = random.nextInt(expected.length);
                    int value = 1 + random.nextInt(dense ? 63 : 32);
                    expected[register] = Math.max(expected[register], value);
                    sketch.raise(register, value, SPARSE_MAX);
                    oneByOne.raise(register, value, SPARSE_MAX);
                }
                assertEquals(dense, sketch.isDense());
                sketch.mergeInto(union);
            }
            int[] histogram = new int[64];
            Arrays.stream(expected).forEach(value -> histogram[value]++);
            HyperLogLog merged = HyperLogLog.empty();
            merged.setDense(union);
            assertArrayEquals(expected, values(union), "seed " + seed);
            assertArrayEquals(histogram, union.histogram(), "seed " + seed);
            assertArrayEquals(oneByOne.toBytes(), merged.toBytes(), "seed " + seed);
        }
    }

    @Test
    void aResumedScanWritesTheSameRunsAsAScanFromTheStart() throws CorruptException {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            HyperLogLog resuming = HyperLogLog.empty();
            int register = 0;
            for (int i = 0; i < 1000; i++) {
                byte[] before = resuming.toBytes().clone();
                HyperLogLog fresh = new HyperLogLog(before, 0, before.length);
                register = Math.floorMod(register + random.nextInt(-3, i % 20 == 0 ? 200 : 5), 1000);
                int value = 1 + random.nextInt(2);
                assertEquals(fresh.raise(register, value, SPARSE_MAX), resuming.raise(register, value, SPARSE_MAX));
                assertArrayEquals(fresh.toBytes(), resuming.toBytes(), "seed " + seed);
            }
        }
    }

    @Test
    void anArrayGivenIsNotChangedBySparseAdditions() throws CorruptException {
        byte[] before = of(100, SPARSE_MAX).toBytes();
        byte[] given = new byte[before.length + 5];
        System.arraycopy(before, 0, given, 5, before.length);
        byte[] kept = given.clone();
        HyperLogLog sketch = new HyperLogLog(given, 5, before.length);
        assertFalse(sketch.add(element(7), 0, element(7).length, SPARSE_MAX));

        assertTrue(sketch.add(element(1000), 0, element(1000).length, SPARSE_MAX));

        assertArrayEquals(kept, given);
    }

    @Test
    void estimatesAreGoodInBothForms() throws CorruptException {
        assertNull(HyperLogLogCheck.run(SPARSE_MAX));
    }

    @Test
    void nothingIsEstimatedAsNothing() throws CorruptException {
        HyperLogLog empty = HyperLogLog.empty();
        assertEquals(0, empty.cardinality());
        assertTrue(empty.isCacheValid());
        assertEquals(0, empty.cachedCardinality());
        empty.invalidateCache();
        assertFalse(empty.isCacheValid());
    }

    @Test
    void runsThatDoNotCoverAllRegistersAreCorrupt() {
        for (int[] runs : new int[][] {{}, {0x7f}, {0x7f, 0xfe}, {0x7f, 0xff, 0x80}, {0x00}}) {
            byte[] bytes = new byte[16 + runs.length];
            System.arraycopy(HyperLogLog.empty().toBytes(), 0, bytes, 0, 16);
            for (int i = 0; i < runs.length; i++) {
                bytes[16 + i] = (byte) runs[i];
            }
            HyperLogLog sketch = new HyperLogLog(bytes, 0, bytes.length);
            assertThrows(CorruptException.class, sketch::cardinality);
            assertThrows(CorruptException.class, sketch::makeDense);
        }
    }
}
