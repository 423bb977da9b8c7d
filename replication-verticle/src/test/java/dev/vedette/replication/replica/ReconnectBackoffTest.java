package dev.vedette.replication.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReconnectBackoffTest {

    private final ReconnectBackoff pauses = new ReconnectBackoff();

    private static List<Long> next(int count, LongSupplier pause) {
        return LongStream.generate(pause).limit(count).boxed().toList();
    }

    @Test
    void aMasterThatIsAwayIsTriedEachSecond() {
        assertEquals(List.of(100L, 200L, 400L, 800L, 1000L, 1000L), next(6, pauses::afterNoLink));
    }

    @Test
    void aLinkThatWorkedIsRenewedAtOnce() {
        assertEquals(List.of(0L, 200L, 400L), next(3, pauses::afterLostLink));
        pauses.reset();
        assertEquals(0, pauses.afterLostLink());
    }

    @Test
    void uselessDataIsAskedForLessAndLessOften() {
        assertEquals(
                List.of(1000L, 2000L, 4000L, 8000L, 16_000L, 32_000L, 60_000L, 60_000L),
                next(8, pauses::afterLoadFailure));
        assertTrue(pauses.isRepeating());
        // Reconnects stay fast, to find a restarted master, but do not reset the backoff for load failures.
        assertEquals(100, pauses.afterNoLink());
        assertEquals(60_000, pauses.afterLoadFailure());
        pauses.reset();
        assertFalse(pauses.isRepeating());
        assertEquals(1000, pauses.afterLoadFailure());
        assertEquals(60_000, next(100, pauses::afterLoadFailure).getLast());
    }

    @Test
    void transfersThatAreAlwaysCutAreAskedForLessOften() {
        List<Long> first = next(10, () -> pauses.afterInterruptedTransfer(30_000));
        assertEquals(0, first.getFirst());
        assertEquals(1000, first.getLast());
        assertEquals(List.of(2000L, 4000L, 8000L), next(3, () -> pauses.afterInterruptedTransfer(30_000)));
        assertEquals(1000, pauses.afterInterruptedTransfer(100));
    }

    @Test
    void aReasonIsNewsOnceWhateverItsNumbers() {
        assertTrue(pauses.isNewReason("error at offset 12"));
        assertFalse(pauses.isNewReason("error at offset 345"));
        assertTrue(pauses.isNewReason("no room"));
        assertTrue(pauses.isNewReason("error at offset 345"));
        pauses.reset();
        assertTrue(pauses.isNewReason("error at offset 345"));
    }
}
