package dev.vedette.system.transfer;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short round of {@link FlatMemory}. */
class SmallHeapIT {
    @Test
    void theToolsMoveMoreKeyNamesThanFitIntoTheirHeap(@TempDir Path directory) throws IOException {
        new RoundTrip(directory, "-XX:TieredStopAtLevel=1 -Xmx32m").run(80_000, "k".repeat(500));
    }
}
