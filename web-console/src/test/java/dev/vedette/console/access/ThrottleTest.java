package dev.vedette.console.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ThrottleTest {

    private long nowMillis;

    @Test
    void failedLoginsBlockTheirAddressForAMinute() {
        Throttle throttle = new Throttle(() -> nowMillis);
        for (int i = 0; i < Throttle.FAILURES_MAX; i++) {
            assertTrue(throttle.allows("a"));
            throttle.failed("a");
        }
        assertFalse(throttle.allows("a"));
        assertTrue(throttle.allows("b"));
        nowMillis += Throttle.WINDOW_MILLIS;
        assertTrue(throttle.allows("a"));
    }
}
