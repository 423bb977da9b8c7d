package dev.vedette.array;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.TypeFixture;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares AROP with arithmetic that uses only {@link BigDecimal}. */
class AggregationTest {

    private static final List<String> ODD = List.of(
            "", "-", ".", "-.", "1.2.3", "--1", "1-", "+7", "1e3", "2.5E-3", "word", "1 ", "1/", "1:", "\u00b1", "-0");

    private final Random random = new Random(TypeFixture.SEED);
    private final TypeFixture server = new TypeFixture();

    private String element(int digitsMax) {
        if (random.nextInt(10) == 0) {
            return ODD.get(random.nextInt(ODD.size()));
        }
        StringBuilder text = new StringBuilder(random.ints(random.nextInt(1, digitsMax + 1), 0, 14)
                .mapToObj(digit -> Integer.toString(Math.min(digit, 9)))
                .collect(Collectors.joining()));
        if (random.nextInt(3) == 0) {
            text.insert(random.nextInt(text.length() + 1), '.');
        }
        return (random.nextInt(4) == 0 ? "-" : "") + text;
    }

    private void check(String operation, Optional<String> expected, List<String> elements) {
        assertEquals(
                expected.orElse(null),
                server.run("AROP k 0 1000 " + operation).text(),
                () -> operation + " of " + elements);
    }

    @Test
    void randomElementsGiveTheExactResult() {
        for (int run = 0; run < 2000; run++) {
            int digitsMax = random.nextInt(1, 21);
            List<String> elements = Stream.generate(() -> element(digitsMax))
                    .limit(random.nextInt(1, 60))
                    .toList();
            server.run("DEL k");
            server.send(Stream.concat(Stream.of("ARSET", "k", "0"), elements.stream())
                    .toArray(String[]::new));
            List<BigDecimal> numbers = elements.stream()
                    .map(text -> Numbers.parse(text.getBytes(ISO_8859_1)))
                    .filter(Objects::nonNull)
                    .toList();
            check("SUM", reduce(numbers, BigDecimal::add), elements);
            check("MIN", reduce(numbers, BigDecimal::min), elements);
            check("MAX", reduce(numbers, BigDecimal::max), elements);
            check(
                    "XOR",
                    numbers.stream()
                            .map(BigDecimal::toBigInteger)
                            .filter(integer -> integer.bitLength() < Long.SIZE)
                            .reduce(BigInteger::xor)
                            .map(BigInteger::toString),
                    elements);
        }
    }

    private static Optional<String> reduce(List<BigDecimal> numbers, BinaryOperator<BigDecimal> operator) {
        return numbers.stream().reduce(operator).map(Numbers::text);
    }

    @Test
    void aSumOfShortNumbersMayExceed64Bits() {
        server.run("ARSET k 0" + " 900000000000000000".repeat(100));
        assertEquals("9e+19", server.run("AROP k 0 99 SUM").text());
    }
}
