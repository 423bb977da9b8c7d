package dev.vedette.bus.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.seal.RejectionReason;
import org.junit.jupiter.api.Test;

class RejectionLogTest {

    private final Lines log = new Lines();
    private final RejectionLog rejections = new RejectionLog(log);

    @Test
    void aLineWhenItBeginsAndOneWhenItIsMended() {
        long now = 5;
        for (int record = 0; record < 1000; record++) {
            now += RejectionLog.QUIET_NANOS / 10;
            rejections.refused(RejectionReason.OTHER_SECRET, "10.0.0.3:5701", now);
            rejections.tick(now);
        }
        assertEquals(1, log.lines.size(), log.lines.toString());
        assertTrue(log.lines.getFirst().startsWith("WARNING Refusing cluster records from 10.0.0.3:5701"));
        rejections.tick(now + RejectionLog.QUIET_NANOS + 1);
        rejections.tick(now + 2 * RejectionLog.QUIET_NANOS);
        assertEquals(
                "INFO No longer receiving cluster records from a member with a different secret. Total refused: 1000.",
                log.lines.getLast());
        assertEquals(2, log.lines.size());
        rejections.refused(RejectionReason.OTHER_SECRET, "10.0.0.3:5701", now);
        assertEquals(3, log.lines.size());
    }
}
