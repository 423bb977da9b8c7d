package dev.vedette.store.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.config.CompoundSyntax;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PercentilesTest {

    private static String shown(double percentile) {
        return new CompoundSyntax.Percentiles().show(List.of(percentile));
    }

    @Test
    void roundsTheExactValueToSixDecimals() {
        Random random = new Random(7);
        for (int run = 0; run < 20_000; run++) {
            double percentile = switch (run % 4) {
                case 0 -> random.nextInt(1001) / 10.0;
                case 1 -> random.nextInt(12_801) / 128.0; // exact ties
                case 2 -> (random.nextInt(100_000_000) + 0.5) / 1e6; // near ties
                default -> 100 * random.nextDouble();
            };
            BigDecimal exact = new BigDecimal(percentile).setScale(6, RoundingMode.HALF_EVEN);
            assertEquals(exact.stripTrailingZeros().toPlainString(), shown(percentile));
        }
        assertEquals(List.of("0", "100", "100"), List.of(shown(0), shown(100), shown(99.9999999)));
    }
}
