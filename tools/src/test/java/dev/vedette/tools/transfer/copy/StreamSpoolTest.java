package dev.vedette.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamSpoolTest {

    @Test
    void returnsTheBytesInOrderAcrossSegments(@TempDir Path directory) throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            ByteArrayOutputStream read = new ByteArrayOutputStream();
            try (StreamSpool spool = new StreamSpool(directory.resolve("spool"), 8)) {
                for (int step = 0; step < 50; step++) {
                    byte[] bytes = new byte[random.nextInt(12)];
                    random.nextBytes(bytes);
                    spool.append(bytes);
                    written.write(bytes);
                    for (int reads = random.nextInt(4); reads > 0; reads--) {
                        long limit = read.size() + random.nextLong(-2, 12);
                        byte[] taken = spool.take(0, () -> limit);
                        read.write(taken);
                        assertTrue(taken.length == 0 || read.size() <= limit, "seed " + seed);
                    }
                }
                while (!spool.isEmpty()) {
                    read.write(spool.take(0, () -> Long.MAX_VALUE));
                }
            }
            assertArrayEquals(written.toByteArray(), read.toByteArray(), "seed " + seed);
            assertArrayEquals(new String[0], directory.toFile().list());
        }
    }
}
