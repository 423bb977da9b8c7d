package dev.vedette.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.acl.SecurityLog.Violation;
import org.junit.jupiter.api.Test;

/** A repeated denial within a minute increments the count of a recent entry. */
class SecurityLogTest {

    private static final long BYTES_MAX = 100_000;

    private final SecurityLog log = new SecurityLog();

    private static Violation violation(String object) {
        return new Violation(Denial.Reason.KEY, "toplevel", object, "u");
    }

    @Test
    void sameOffenceIsCountedAndComesFirst() {
        log.add(violation("a"), 0, "c1", 10, BYTES_MAX);
        log.add(violation("b"), 1, "c1", 10, BYTES_MAX);
        log.add(violation("a"), 60_000, "c2", 10, BYTES_MAX);
        assertEquals(2, log.newest(10).size());
        SecurityLog.Entry first = log.newest(10).getFirst();
        assertEquals("a", first.violation.object());
        assertEquals(2, first.count);
        assertEquals("c2", first.client);
    }

    @Test
    void afterAMinuteItIsANewOne() {
        log.add(violation("a"), 0, "c", 10, BYTES_MAX);
        log.add(violation("a"), 60_001, "c", 10, BYTES_MAX);
        assertEquals(2, log.newest(10).size());
    }

    @Test
    void otherContextsAreOthers() {
        log.add(violation("a"), 0, "c", 10, BYTES_MAX);
        log.add(new Violation(Denial.Reason.KEY, "multi", "a", "u"), 0, "c", 10, BYTES_MAX);
        log.add(new Violation(Denial.Reason.CHANNEL, "toplevel", "a", "u"), 0, "c", 10, BYTES_MAX);
        log.add(new Violation(Denial.Reason.KEY, "toplevel", "a", "v"), 0, "c", 10, BYTES_MAX);
        assertEquals(4, log.newest(10).size());
    }

    @Test
    void onlyTheLatestAreLookedAt() {
        log.add(violation("a"), 0, "c", 100, BYTES_MAX);
        for (int i = 0; i < 10; i++) {
            log.add(violation("other " + i), 0, "c", 100, BYTES_MAX);
        }
        log.add(violation("a"), 0, "c", 100, BYTES_MAX);
        assertEquals(12, log.newest(100).size());
    }

    @Test
    void oldestGoFirst() {
        for (int i = 0; i < 5; i++) {
            log.add(violation("o" + i), 0, "c", 2, BYTES_MAX);
        }
        assertEquals(2, log.newest(100).size());
        assertEquals("o4", log.newest(1).getFirst().violation.object());
        log.add(violation("none"), 0, "c", 0, BYTES_MAX);
        assertEquals(0, log.newest(100).size());
    }

    @Test
    void longEntriesAreLimitedByTheirSize() {
        for (int i = 0; i < 50; i++) {
            log.add(violation(i / 2 + "k".repeat(30_000)), 0, "c" + i, 128, BYTES_MAX);
        }
        assertEquals(3, log.newest(128).size());
        assertEquals(90, log.heapBytes() / 1000);
        log.clear();
        assertEquals(0, log.heapBytes());
    }
}
