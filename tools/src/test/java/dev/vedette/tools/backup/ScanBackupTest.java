package dev.vedette.tools.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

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
}
