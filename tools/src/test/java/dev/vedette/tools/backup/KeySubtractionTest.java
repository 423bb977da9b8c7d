package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySubtractionTest {

    @Test
    void findsUnexpectedKeysAcrossPartitions(@TempDir Path directory) throws Exception {
        Set<String> found = new HashSet<>();
        try (Staging staging = Staging.in(directory, "test");
                KeySubtraction keys = new KeySubtraction(staging, 5L * KeySubtraction.PARTITION_KEYS)) {
            for (int i = 0; i < 1000; i++) {
                keys.addExpected(ByteText.bytes("k" + i), 0);
            }
            for (int i = 500; i < 1002; i++) {
                keys.addActual(ByteText.bytes("k" + i), 0);
            }
            keys.addActual(ByteText.bytes("k1"), 1);
            keys.addActual(new byte[0], 0);
            keys.forEachUnexpected((key, database) -> found.add(database + ":" + ByteText.of(key)));
        }
        assertEquals(Set.of("0:k1000", "0:k1001", "1:k1", "0:"), found);
    }
}
