package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools' memory with their default JVM options. Too slow for CI; {@code make test-transfers} runs it. */
class FlatMemory {
    /** Allows for the JIT compiler's variation. One {@code long} for each additional key would exceed it. */
    private static final long GROWTH_MIB_MAX = 64;

    @Test
    void staysFlatFromOneToTenMillionKeys(@TempDir Path directory) throws IOException {
        Map<String, Long> small = new RoundTrip(directory.resolve("small"), "").run(1_000_000, "key");
        Map<String, Long> large = new RoundTrip(directory.resolve("large"), "").run(10_000_000, "key");
        assertFalse(large.isEmpty());
        large.forEach((tool, peak) -> assertTrue(
                peak <= small.getOrDefault(tool, 0L) + GROWTH_MIB_MAX,
                tool + " has grown, in MiB: " + small + " to " + large));
    }
}
