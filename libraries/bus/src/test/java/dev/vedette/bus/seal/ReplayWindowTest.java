package dev.vedette.bus.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class ReplayWindowTest {

    @Property
    void eachNumberIsTakenOnceUnlessItIsTooOld(
            @ForAll @IntRange(max = 5000) int first,
            @ForAll @Size(max = 300) List<@IntRange(min = -1500, max = 1500) Integer> steps) {
        ReplayWindow window = new ReplayWindow(first);
        Set<Long> taken = new HashSet<>();
        long highest = first - 1L;
        for (int step : steps) {
            long number = Math.max(0, highest + step);
            boolean wanted = number >= first && number > highest - ReplayWindow.SIZE && !taken.contains(number);
            assertEquals(wanted, window.take(number), () -> number + " after " + taken);
            if (wanted) {
                taken.add(number);
                highest = Math.max(highest, number);
            }
        }
    }

    @Test
    void ordinaryTrafficIsTaken() {
        ReplayWindow window = new ReplayWindow(7);
        assertFalse(window.take(6));
        for (long number = 7; number < 5000; number++) {
            assertTrue(window.take(number));
            assertFalse(window.take(number));
        }
    }
}
