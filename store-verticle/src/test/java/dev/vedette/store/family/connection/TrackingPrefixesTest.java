package dev.vedette.store.family.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.vedette.store.MemoryServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TrackingPrefixesTest {

    /** A pairwise comparison would take many minutes. */
    @Test
    void anOverlapIsFoundAtTheEndOfVeryManyPrefixes() {
        List<String> words = new ArrayList<>(List.of("CLIENT", "TRACKING", "ON", "BCAST"));
        for (int i = 0; i < 300_000; i++) {
            words.addAll(List.of("PREFIX", "p" + i + ":"));
        }
        words.addAll(List.of("PREFIX", "zc", "PREFIX", "zb", "PREFIX", "z"));
        assertTimeoutPreemptively(
                Duration.ofMinutes(1),
                () -> assertEquals(
                        "ERR Prefix 'zc' overlaps with another provided prefix 'z'. Prefixes for a single client must not overlap.",
                        Objects.requireNonNull(new MemoryServer().client().command(words.toArray(String[]::new)))
                                .text()));
    }
}
