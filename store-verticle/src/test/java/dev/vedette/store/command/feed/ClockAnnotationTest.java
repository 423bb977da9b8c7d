package dev.vedette.store.command.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.ByteText;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClockAnnotationTest {

    private static long parse(String line) {
        return ClockAnnotation.parse(ByteText.bytes("x" + line), 1, line.length() + 1);
    }

    @Test
    void anyTimeIsReadBackAndADamagedLineHasNone() {
        Random random = new Random(1);
        for (int run = 0; run < 2000; run++) {
            long millis = random.nextLong(Long.MAX_VALUE) >> random.nextInt(64);
            String line = ByteText.of(ClockAnnotation.of(millis));
            assertEquals(millis, parse(line));

            StringBuilder damaged = new StringBuilder(line);
            damaged.setCharAt(random.nextInt(line.length() - 2), "x \0".charAt(random.nextInt(3)));
            assertEquals(-1, parse(damaged.toString()), damaged::toString);
            assertEquals(-1, parse(line.substring(0, random.nextInt(10))));
        }
        assertEquals(-1, parse("#CLOCK:-5\r\n"));
    }
}
