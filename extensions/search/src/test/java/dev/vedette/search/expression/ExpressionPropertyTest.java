package dev.vedette.search.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Seeded property tests of the parser and the functions. {@code -Dvedette.sim.seed} sets the seed. */
class ExpressionPropertyTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final int ATOM = 7;
    private static final Map<String, Object> ROW = Map.of("x", 2.5, "s", "a,b %s");

    private record Binary(String symbol, int precedence, DoubleBinaryOperator function) {}

    private record Sample(String text, int precedence, double value) {}

    private static final List<Binary> BINARIES = List.of(
            new Binary("||", 1, (a, b) -> a != 0 || b != 0 ? 1 : 0),
            new Binary("&&", 2, (a, b) -> a != 0 && b != 0 ? 1 : 0),
            new Binary("==", 3, (a, b) -> a == b ? 1 : 0),
            new Binary("!=", 3, (a, b) -> a != b ? 1 : 0),
            new Binary("<", 3, (a, b) -> a < b ? 1 : 0),
            new Binary("<=", 3, (a, b) -> a <= b ? 1 : 0),
            new Binary(">", 3, (a, b) -> a > b ? 1 : 0),
            new Binary(">=", 3, (a, b) -> a >= b ? 1 : 0),
            new Binary("+", 4, Double::sum),
            new Binary("-", 4, (a, b) -> a - b),
            new Binary("*", 5, (a, b) -> a * b),
            new Binary("/", 5, (a, b) -> a / b),
            new Binary("%", 5, (a, b) -> a % b),
            new Binary("^", 6, (a, b) -> a == 1 || a == -1 && Double.isInfinite(b) ? 1 : Math.pow(a, b)));

    private static final List<String> FUNCTIONS =
            List.of(("exists case abs log2 to_number to_str upper strlen startswith "
                            + "contains substr format split timefmt parsetime month dayofweek year geodistance")
                    .split(" "));
    private static final List<String> OPERANDS = List.of(
            "@x @s @missing null inf -inf 0/0 -1 0 3 1e14 -1e14 '' '%' '%G%j%z' '%y%m%d' '991231' '1,2' split(@s)"
                    .split(" "));

    private final Random random = new Random(SEED);

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Writes a random tree with only the necessary parentheses. */
    private Sample tree(int depth) {
        if (depth == 0 || random.nextInt(5) == 0) {
            int number = random.nextInt(-3, 9);
            return number == 8 ? new Sample("@x", ATOM, 2.5) : new Sample(String.valueOf(number), ATOM, number);
        }
        Binary operator = pick(BINARIES);
        Sample left = tree(depth - 1);
        Sample right = tree(depth - 1);
        int rightAssociative = operator.symbol().equals("^") ? 1 : 0;
        String space = " ".repeat(random.nextInt(2));
        String text = operand(left, operator.precedence() + rightAssociative)
                + space
                + operator.symbol()
                + space
                + operand(right, operator.precedence() + 1 - rightAssociative);
        return new Sample(text, operator.precedence(), operator.function().applyAsDouble(left.value(), right.value()));
    }

    private static String operand(Sample sample, int minPrecedence) {
        return sample.precedence() < minPrecedence ? "(" + sample.text() + ")" : sample.text();
    }

    private String call() {
        List<String> arguments = IntStream.range(0, random.nextInt(1, 4))
                .mapToObj(_ -> pick(OPERANDS))
                .toList();
        return pick(FUNCTIONS) + "(" + String.join(",", arguments) + ")";
    }

    private static Object evaluate(String text) {
        return Expression.parse(text).evaluate(ROW::get);
    }

    @Test
    void theTextOfATreeHasTheValueOfTheTree() {
        for (int run = 0; run < 3000; run++) {
            Sample sample = tree(5);
            assertEquals(sample.value(), evaluate(sample.text()), "seed " + SEED + ": " + sample.text());
        }
    }

    @Test
    void anyTextGivesAValueOrAnErrorReply() {
        int values = 0;
        for (int run = 0; run < 20_000; run++) {
            StringBuilder text = new StringBuilder(run % 4 == 0 ? tree(3).text() : call());
            if (random.nextBoolean()) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(3), pick(List.of("()'\"\\@$!-.e,%é\0".split(""))));
            }
            try {
                evaluate(text.toString());
                values++;
            } catch (SearchException refused) {
                assertFalse(refused.reply().isBlank());
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + SEED + ": " + text, bug);
            }
        }
        assertTrue(values > 2000, "seed " + SEED + ": only " + values + " texts were valid");
    }

    @Test
    void parsetimeReversesTimefmt() {
        for (int run = 0; run < 1000; run++) {
            long seconds = random.nextLong(0, 1L << 33);
            String format = pick(List.of("%FT%TZ", "%c", "%s", "%Y%j %r %z", "%A, %e %B %Y %R:%S %Z"));
            String text = "parsetime(timefmt(" + seconds + ", '" + format + "'), '" + format + "')";
            assertEquals((double) seconds, evaluate(text), "seed " + SEED + ": " + text);
        }
    }

    @Test
    void containsCountsEveryPosition() {
        for (int run = 0; run < 2000; run++) {
            String text = Integer.toBinaryString(random.nextInt());
            String part = Integer.toBinaryString(random.nextInt(64));
            long expected = IntStream.range(0, text.length())
                    .filter(at -> text.startsWith(part, at))
                    .count();
            assertEquals(expected, StringFunctions.count(text, part), "seed " + SEED + ": " + part + " in " + text);
        }
    }
}
