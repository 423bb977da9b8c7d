package dev.vedette.console.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.console.api.Refusal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExactNumbersTest {

    @ParameterizedTest
    @ValueSource(strings = {"18446744073709551615", "-9223372036854775808", "[1.50,1e30,-0.0]", "\"\\\" 1e999\""})
    void documentsKeep(String json) {
        assertEquals(json, ExactNumbers.json(json));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "18446744073709551617",
                "-9223372036854775809",
                "[\"\\\\\",0.12345678901234567891]",
                "1e-999",
                "1e99999999999"
            })
    void documentsWouldRound(String json) {
        assertThrows(Refusal.class, () -> ExactNumbers.json(json));
    }

    @Test
    void everyScoreThatAServerPrintsIsAcceptedButNoOddIntegerBeyond53Bits() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            double score = Math.scalb(random.nextGaussian(), random.nextInt(-1070, 1000));
            for (String text : List.of(
                    Double.toString(score),
                    new BigDecimal(score)
                            .round(new MathContext(17, RoundingMode.HALF_EVEN))
                            .toString())) {
                assertEquals(text, ExactNumbers.score(text), "seed " + seed);
            }
            String odd = Long.toString(random.nextLong(1L << 53, Long.MAX_VALUE) | 1);
            assertThrows(Refusal.class, () -> ExactNumbers.score(odd), "seed " + seed);
        }
    }

    @Test
    void aLongStringIsSkippedWithoutRecursion() {
        String json = '"' + "9\\n".repeat(300_000) + '"';
        assertEquals(json, ExactNumbers.json(json));
    }
}
