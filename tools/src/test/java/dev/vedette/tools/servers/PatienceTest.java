package dev.vedette.tools.servers;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PatienceTest {

    @Test
    void waitsForAsLongAsNewStatesAppear() {
        AtomicLong seconds = new AtomicLong();
        Patience patience = new Patience(Duration.ofSeconds(60), () -> TimeUnit.SECONDS.toNanos(seconds.get()));
        for (int step = 0; step < 10; step++) {
            patience.observe("step " + step);
            assertFalse(patience.shouldReport());
            seconds.addAndGet(59);
            assertFalse(patience.isExhausted());
            assertTrue(patience.shouldReport());
        }
        patience.observe("step 8");
        seconds.addAndGet(1);
        assertTrue(patience.isExhausted());
    }
}
