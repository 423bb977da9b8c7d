package dev.vedette.search.engine.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.search.limits.MemoryBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.Random;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.junit.jupiter.api.Test;

class MemoryDirectoryTest {

    private static void write(MemoryDirectory directory, String name, byte[] bytes, Random random) throws IOException {
        try (IndexOutput output = directory.createOutput(name, IOContext.DEFAULT)) {
            for (int at = 0; at < bytes.length; ) {
                int count = Math.min(bytes.length - at, random.nextInt(3000));
                output.writeBytes(bytes, at, count);
                at += count;
            }
        }
    }

    @Test
    void filesOnAndOffTheHeapReadBackAsWritten() throws IOException {
        long seed = Long.getLong("vedette.sim.seed", 1);
        Random random = new Random(seed);
        try (MemoryDirectory directory = new MemoryDirectory(new MemoryBudget(), 2000)) {
            for (int size : new int[] {64, 2000, 2001, 4096, 100_000}) {
                byte[] bytes = new byte[size];
                random.nextBytes(bytes);
                write(directory, "f" + size, bytes, random);
                assertEquals(size, directory.fileLength("f" + size));
                try (IndexInput input = directory.openInput("f" + size, IOContext.DEFAULT)) {
                    byte[] read = new byte[size];
                    input.readBytes(read, 0, size);
                    assertArrayEquals(bytes, read, "seed " + seed);
                    ByteBuffer expected = ByteBuffer.wrap(bytes)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .position(3);
                    IndexInput slice = input.slice("part", 3, 40);
                    assertEquals(expected.getShort(), slice.readShort());
                    assertEquals(expected.getInt(), slice.readInt());
                    assertEquals(expected.getLong(), slice.clone().readLong());
                    assertEquals(6, slice.getFilePointer());
                    assertEquals(
                            expected.getLong(12), input.randomAccessSlice(5, 20).readLong(7));
                }
            }
        }
    }

    @Test
    void aDeletedFileIsFreedWhenItsLastInputCloses() throws IOException {
        try (MemoryDirectory directory = new MemoryDirectory(new MemoryBudget(), 0)) {
            write(directory, "f", new byte[] {7}, new Random(1));
            IndexInput input = directory.openInput("f", IOContext.DEFAULT);
            IndexInput clone = input.clone();
            directory.deleteFile("f");
            clone.close();
            assertThrows(NoSuchFileException.class, () -> directory.openInput("f", IOContext.DEFAULT));
            assertEquals(7, input.readByte());
            input.close();
            assertThrows(IllegalStateException.class, clone::readByte);
        }
    }
}
