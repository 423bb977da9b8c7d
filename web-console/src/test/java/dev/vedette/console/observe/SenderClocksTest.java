package dev.vedette.console.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SenderClocksTest {

    private final SenderClocks clocks = new SenderClocks();

    @ParameterizedTest
    @ValueSource(longs = {0, 3_600_000, -3_600_000})
    void eventsThatArriveTogetherAfterAStallKeepTheirTimes(long skew) {
        clocks.observe("s", 1000 + skew, 1002);
        assertEquals(5002, clocks.observe("s", 5000 + skew, 60_000));
        assertEquals(5302, clocks.observe("s", 5300 + skew, 60_000));
    }

    @Test
    void aClockThatWasSetBackIsFollowedWithinTenMinutes() {
        clocks.observe("s", 0, 0);
        for (long now = 1000; now < 610_000; now += 1000) {
            clocks.observe("s", now - 50_000, now);
        }
        assertEquals(610_000, clocks.observe("s", 560_000, 610_000));
    }
}
