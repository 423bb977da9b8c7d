package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScanBackupTest {

    @Test
    void onlyAPermanentRefusalSelectsTheScan() {
        for (String error :
                List.of("NOPERM no permissions", "ERR unknown command 'PSYNC'", "ERR command 'sync' is not allowed")) {
            assertTrue(ScanBackup.isForbidden(error), error);
        }
        for (String error : List.of(
                "LOADING Redis is loading",
                "NOAUTH Authentication required.",
                "WRONGPASS invalid username-password pair or user is disabled.",
                "authentication failed: ERR unknown command 'AUTH'",
                "NOMASTERLINK Can't SYNC",
                "ERR max number of clients reached",
                "ERR BGSAVE failed")) {
            assertFalse(ScanBackup.isForbidden(error), error);
        }
    }

    @Test
    void aKeyThatScanRepeatsIsReadOnce(@TempDir Path directory) throws IOException {
        List<String> names = IntStream.range(0, 50).mapToObj("\u00ff"::repeat).toList();
        List<String> found = new ArrayList<>();
        try (DistinctKeys keys = new DistinctKeys(directory, 500_000)) {
            for (int i = 0; i < 3 * names.size(); i++) {
                keys.add(ByteText.bytes(names.get(i % names.size())));
            }
            while (keys.hasPartitions()) {
                found.addAll(keys.takePartition());
            }
        }
        assertEquals(names, found.stream().sorted().toList());
    }
}
