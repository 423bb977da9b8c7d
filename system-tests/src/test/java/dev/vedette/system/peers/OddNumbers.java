package dev.vedette.system.peers;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Random;

/** Draws unusual spellings and extreme values that Vedette accepts. Redis 7.0, Redis 8.8 and Valkey 9.1 each reject some. */
final class OddNumbers {

    private final Random random;

    OddNumbers(Random random) {
        this.random = random;
    }

    private String anyOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns a number from {@code min} to {@code max}, which are not negative. */
    String between(int min, int max) {
        double value = random.nextBoolean() ? random.nextInt(min, max) : random.nextDouble(min, max);
        String plain = BigDecimal.valueOf(value).toPlainString();
        return anyOf(
                Double.toHexString(value),
                Double.toHexString(value).toUpperCase(Locale.ROOT),
                "+" + plain,
                "0".repeat(300) + plain,
                plain + "0".repeat(200) + "1",
                plain + "E+000",
                plain);
    }

    String score() {
        return random.nextBoolean()
                ? between(0, 9)
                : anyOf(
                        "-0x1",
                        "-0",
                        "1.",
                        "-.5",
                        "0e999",
                        "INF",
                        "-Infinity",
                        "5e-324",
                        "1e-310",
                        "0x1p-1074",
                        "1e308");
    }

    /** Returns an inclusive or exclusive bound of a score range. */
    String bound() {
        return anyOf("", "(") + anyOf(score(), anyOf("", " 2", "\t3", "1e999", "-1e999", "1e-999", "2e-324"));
    }

    /** Returns a weight for SORT. */
    String weight() {
        return anyOf(score(), anyOf("", " 2", "\n3", "\0", "4\0", "1\0x"));
    }

    String extremeInteger() {
        long limit = random.nextBoolean() ? Long.MAX_VALUE : Integer.MAX_VALUE;
        return Long.toString((random.nextBoolean() ? limit : -limit) + random.nextInt(-1, 2));
    }

    /** Returns a spelling of the stream ID 2-1. */
    String streamId() {
        return anyOf("2", "+2", "02", " 2", "0".repeat(100) + "2") + "-" + anyOf("1", "+1", "01", "\t1");
    }
}
