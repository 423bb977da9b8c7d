package dev.vedette.bus.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StatusPaceTest {
    private boolean idle;
    private final StatusPace pace = new StatusPace(() -> idle);

    /** Returns a character per tick: S for a status, P for one that announces a pause, and a dot for none. */
    private String ticks(int count) {
        StringBuilder published = new StringBuilder();
        for (int i = 0; i < count; i++) {
            published.append(!pace.tick() ? '.' : pace.announce("").contains(StatusPace.FIELD) ? 'P' : 'S');
        }
        return published.toString();
    }

    @Test
    void eachPauseIsAnnouncedAndEndsWithTheIdleness() {
        assertEquals("SS", ticks(2));
        idle = true;
        assertEquals("P.........P..", ticks(13));
        idle = false;
        assertEquals("SS", ticks(2));
    }

    @Test
    void aRequestRestoresTheFullRateForAWhile() {
        idle = true;
        assertEquals("P..", ticks(3));
        pace.wake();
        assertEquals("info", pace.announce("info"));
        assertEquals("S".repeat(StatusPace.ASKED_TICKS - 1) + "P.", ticks(StatusPace.ASKED_TICKS + 1));
    }
}
