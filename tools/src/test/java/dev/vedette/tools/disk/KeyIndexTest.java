package dev.vedette.tools.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class KeyIndexTest {

    @Test
    void findsExactlyTheStoredKeys() throws IOException {
        try (KeyIndex index = new KeyIndex(1000)) {
            for (int i = 1; i <= 1000; i++) {
                index.put(0, "k" + i, i);
            }
            for (int i = 1; i <= 2000; i++) {
                assertEquals(i <= 1000 ? i : 0, index.get(0, "k" + i));
                assertEquals(0, index.get(1, "k" + i));
            }
            assertEquals(0, index.get(0, ""));
        }
    }
}
