package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {

    private long nowMs;
    private final ElectionTimeout timeout = new ElectionTimeout(500, () -> nowMs);

    private long afterGaps(int count, long gapMs) {
        for (int i = 0; i < count; i++) {
            nowMs += gapMs;
            timeout.heartbeat("a");
            timeout.heartbeat("b");
        }
        return timeout.millis();
    }

    @Test
    void followsRepeatedDelaysUpToALimitAndRecovers() {
        assertEquals(500, afterGaps(10, 100));
        assertEquals(500, afterGaps(2, 1200));
        assertEquals(2400, afterGaps(1, 1200));
        assertEquals(4000, afterGaps(3, 3000));
        assertEquals(500, afterGaps(310, 100));
    }

    @Test
    void ignoresOutages() {
        assertEquals(500, afterGaps(5, 5000));
    }

    @Test
    void aRestLengthensItUntilFrequentHeartbeatsHaveResumed() {
        timeout.rest(true);
        assertEquals(ElectionTimeout.REST_MS, afterGaps(20, ElectionTimeout.REST_MS / 2));
        timeout.rest(false);
        assertEquals(ElectionTimeout.REST_MS, afterGaps(9, 100));
        assertEquals(500, afterGaps(1, 100), "the gaps of the rest are no delays");
    }
}
