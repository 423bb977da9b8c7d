package dev.vedette.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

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
                        read.write(spool.take(0));
                    }
                }
                for (byte[] rest = spool.take(0); rest.length > 0; rest = spool.take(0)) {
                    read.write(rest);
                }
            }
            assertArrayEquals(written.toByteArray(), read.toByteArray(), "seed " + seed);
            assertArrayEquals(new String[0], directory.toFile().list());
        }
    }
}
