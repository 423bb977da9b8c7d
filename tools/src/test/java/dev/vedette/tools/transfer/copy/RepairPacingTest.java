package dev.vedette.tools.transfer.copy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepairPacingTest {

    private long seconds;
    private final RepairPacing pacing = new RepairPacing(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void thePauseGrowsWithTheSizeUpToAMinute() {
        Key small = new Key(0, "small");
        Key large = new Key(0, "large");
        Key huge = new Key(1, "large");
        pacing.copied(small, 1000);
        pacing.copied(large, 20 << 20);
        pacing.copied(huge, 500 << 20);
        assertTrue(pacing.isDue(small));
        seconds = 19;
        assertFalse(pacing.isDue(large));
        seconds = 21;
        assertTrue(pacing.isDue(large));
        assertFalse(pacing.isDue(huge));
        seconds = 60;
        assertTrue(pacing.isDue(huge));
    }
}
