package dev.vedette.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ElectionBackoffTest {

    private final ElectionBackoff backoff = new ElectionBackoff();

    @Test
    void occasionalElectionsKeepTheShortTimeouts() {
        for (int term = 1; term < 50; term++) {
            assertEquals(1, backoff.update(term * 10L, true, term * 3_000L));
        }
    }

    @Test
    void lateVotesLengthenThemUntilTheyFit() {
        for (int reply = 0; reply < 100; reply++) {
            backoff.voteReplied(1_000, reply * 100L);
            assertEquals(reply < 3 ? 1 : reply < 7 ? 2 : 4, backoff.update(1, false, reply * 100L));
        }
    }

    @Test
    void failingElectionsLengthenThemUntilATermLasts() {
        for (int term = 1; term < 9; term++) {
            assertEquals(term < 5 ? 1 : 2, backoff.update(term, false, term * 500L));
        }
        assertEquals(4, backoff.update(9, false, 5_000));
        assertEquals(4, backoff.update(9, false, 70_000), "a leader keeps its timeouts");
        assertEquals(2, backoff.update(9, true, 70_000));
        assertEquals(1, backoff.update(9, true, 140_000));
    }
}
