package dev.vedette.store.persistence.aof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.disk.AppendOnlyState;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AofRewritePolicyTest {

    private static final long MINUTE_MILLIS = 60_000;

    @TempDir
    Path folder;

    private final AppendOnlyState figures = new AppendOnlyState();

    private AofRewritePolicy growth(String... configuration) throws Exception {
        return new AofRewritePolicy(figures, ServerConfig.of(folder, configuration), System.getLogger("test"));
    }

    @Test
    void aFileIsRewrittenOnceItHasGrownBySoMuch() throws Exception {
        AofRewritePolicy growth = growth("auto-aof-rewrite-min-size 100", "auto-aof-rewrite-percentage 50");
        figures.opened(1000, 1499);
        assertFalse(growth.isDue(0));
        figures.opened(1000, 1500);
        assertTrue(growth.isDue(0));
    }

    @Test
    void aSmallFileAndAPercentageOfZeroAskForNothing() throws Exception {
        figures.opened(1000, 1_000_000);
        assertFalse(growth().isDue(0));
        assertFalse(growth("auto-aof-rewrite-min-size 100", "auto-aof-rewrite-percentage 0")
                .isDue(0));
    }

    @Test
    void afterThreeFailuresEachFurtherAttemptWaitsTwiceAsLong() throws Exception {
        AofRewritePolicy growth = growth("auto-aof-rewrite-min-size 100");
        figures.opened(1000, 1_000_000);
        for (int i = 0; i < 3; i++) {
            figures.rewriteFailed();
        }
        long now = MINUTE_MILLIS;
        for (int minutes : new int[] {1, 2, 4, 8, 16, 32, 60, 60}) {
            long began = now;
            while (!growth.isDue(now)) {
                now += MINUTE_MILLIS / 2;
            }
            assertEquals(minutes, (now - began) / MINUTE_MILLIS);
        }
        figures.forgetFailures();
        assertTrue(growth.isDue(now));
    }
}
