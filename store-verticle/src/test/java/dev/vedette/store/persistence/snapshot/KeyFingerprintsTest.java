package dev.vedette.store.persistence.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyFingerprintsTest {

    private static final int KEYS = 200_000;

    @Test
    void everyHashIsFoundAgainWhateverWasExpected() {
        for (long expected : new long[] {0, 10, KEYS / 2, KEYS}) {
            KeyFingerprints prints = new KeyFingerprints();
            prints.expect(expected);
            Random random = new Random(1);
            int alarms = 0;
            for (int i = 0; i < KEYS; i++) {
                alarms += prints.seen(random.nextLong()) ? 1 : 0;
            }
            assertTrue(alarms < 3, "false alarms: " + alarms);
            Random again = new Random(1);
            for (int i = 0; i < KEYS; i++) {
                assertTrue(prints.seen(again.nextLong()));
            }
        }
    }

    @Test
    void zeroIsAHashLikeAnyOther() {
        KeyFingerprints prints = new KeyFingerprints();
        assertFalse(prints.seen(0));
        assertTrue(prints.seen(0));
    }
}
