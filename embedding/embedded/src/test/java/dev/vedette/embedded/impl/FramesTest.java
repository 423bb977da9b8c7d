package dev.vedette.embedded.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FramesTest {

    @Test
    void anyFieldsSurviveAsOneLine() {
        int[] alphabet = " \n\r\0%+#=aé漢😀".codePoints().toArray();
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<String> fields = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                int[] text = random.ints(random.nextInt(6), 0, alphabet.length)
                        .map(at -> alphabet[at])
                        .toArray();
                fields.add(new String(text, 0, text.length));
            }
            String line = Frames.encode(fields);
            assertEquals(1, line.lines().count(), "seed " + seed);
            assertEquals(fields, Frames.decode(line), "seed " + seed);
        }
    }

    @Test
    void outputOfTheJvmIsNoMessage() {
        assertNull(Frames.decode("# A fatal error has been detected: 100%"));
        assertNull(Frames.decode(""));
    }
}
