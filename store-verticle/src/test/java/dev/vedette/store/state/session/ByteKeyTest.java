package dev.vedette.store.state.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ByteKeyTest {

    /** "Aa" and "BB" have the same hash in Java, and so has every name of the same length made of them. */
    @Test
    void namesChosenToCollideDoNot() {
        Set<Integer> javaHashes = new HashSet<>();
        Set<Integer> hashes = new HashSet<>();
        for (int bits = 0; bits < 4096; bits++) {
            StringBuilder name = new StringBuilder();
            for (int bit = 0; bit < 12; bit++) {
                name.append((bits >> bit & 1) == 0 ? "Aa" : "BB");
            }
            byte[] bytes = name.toString().getBytes(StandardCharsets.US_ASCII);
            javaHashes.add(Arrays.hashCode(bytes));
            hashes.add(new ByteKey(bytes).hashCode());
        }
        assertEquals(1, javaHashes.size());
        assertTrue(hashes.size() > 4090, "only " + hashes.size() + " hashes");
    }
}
