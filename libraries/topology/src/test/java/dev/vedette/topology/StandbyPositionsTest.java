package dev.vedette.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class StandbyPositionsTest {
    private static final SlotSet LOW = SlotSet.of(0, 99);
    private static final StandbyPosition WHOLE = new StandbyPosition("p", "a", SlotSet.ALL, "r", 10, 0, 5000, 0);

    @Test
    void aFullSyncTakesItsSlotsFromAnotherLink() {
        StandbyPosition loading = StandbyPosition.loading("p", "b", LOW, 1);
        StandbyPositions positions = StandbyPositions.NONE.with(WHOLE).with(loading);
        assertFalse(positions.admit(WHOLE, WHOLE.at("r", 20, 0)));
        assertNull(positions.resumable("a", SlotSet.ALL));
        assertNull(positions.resumable("b", LOW));
        assertEquals(0, positions.millis(SlotSet.ALL));
        assertEquals(5000, positions.with(loading.dated(9000, 0)).millis(SlotSet.ALL));
    }

    @Test
    void noBatchIsAdmittedTwice() {
        StandbyPosition next = WHOLE.at("r", 20, 0);
        assertTrue(StandbyPositions.NONE.admit(null, WHOLE));
        assertFalse(StandbyPositions.NONE.with(WHOLE).admit(null, WHOLE));
        assertTrue(StandbyPositions.NONE.with(WHOLE).admit(WHOLE, next));
        assertFalse(StandbyPositions.NONE.with(next).admit(WHOLE, next));
    }

    @Test
    void anotherPeriodHasNoPositions() {
        assertEquals(StandbyPositions.NONE, StandbyPositions.NONE.with(WHOLE).in("q"));
        assertEquals(
                LOW,
                StandbyPositions.NONE
                        .with(WHOLE)
                        .with(StandbyPosition.loading("q", "a", LOW, 1))
                        .slots());
    }

    @Property(tries = 500, seed = "1")
    void aDamagedTextIsNoMarkAndNoPosition(@ForAll @IntRange(min = 0, max = 70) int length, @ForAll String rest) {
        TimeMark mark = new TimeMark(1_800_000_000_000L, 3, LOW, SlotSet.EMPTY, 2);
        assertEquals(mark, TimeMark.parse(mark.text()));
        assertEquals(WHOLE, StandbyPosition.parse(WHOLE.text()));
        assertNull(TimeMark.parse(mark.text().substring(0, length) + rest.replace("}", "")));
        assertNull(StandbyPosition.parse(WHOLE.text().substring(0, length) + rest.replace("}", "")));
    }
}
