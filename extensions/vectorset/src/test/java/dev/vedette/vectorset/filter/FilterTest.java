package dev.vedette.vectorset.filter;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.TypeFixture;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random expression trees, written with as few parentheses as the precedences allow. */
class FilterTest {

    private static final byte[] ATTRIBUTES =
            ByteText.bytes("{\"skipped\":{\"a\":9},\"a\":3,\"b-c\":\"2\",\"yes\":true}");
    private static final int ATOM = 7;

    private final Random random = new Random(TypeFixture.SEED);

    private record Tree(String text, int precedence, double value) {
        String within(int needed) {
            return precedence < needed ? "(" + text + ")" : text;
        }
    }

    private Tree tree(int depth) {
        if (depth == 0 || random.nextInt(5) == 0) {
            int number = random.nextInt(-3, 9);
            return List.of(
                            new Tree(".a ", ATOM, 3),
                            new Tree(".b-c * 1", 4, 2),
                            new Tree(".yes ", ATOM, 1),
                            new Tree(Integer.toString(number), ATOM, number))
                    .get(random.nextInt(4));
        }
        Tree left = tree(depth - 1);
        Tree right = tree(depth - 1);
        double a = left.value;
        double b = right.value;
        return switch (random.nextInt(9)) {
            case 0 -> join(left, " or ", 0, right, a != 0 || b != 0 ? 1 : 0);
            case 1 -> join(left, "&&", 1, right, a != 0 && b != 0 ? 1 : 0);
            case 2 -> join(left, "<=", 2, right, a <= b ? 1 : 0);
            case 3 -> join(left, "!=", 2, right, a != b ? 1 : 0);
            case 4 -> join(left, "+", 3, right, a + b);
            case 5 -> join(left, "-", 3, right, a - b);
            case 6 -> join(left, "*", 4, right, a * b);
            case 7 -> new Tree(left.within(2) + " in [1, '3', -2]", 2, a == 1 || a == 3 || a == -2 ? 1 : 0);
            default -> new Tree("not " + left.within(6), 6, a == 0 ? 1 : 0);
        };
    }

    private static Tree join(Tree left, String operator, int precedence, Tree right, double value) {
        return new Tree(left.within(precedence) + operator + right.within(precedence + 1), precedence, value);
    }

    @Test
    void anExpressionHasTheValueOfItsTree() {
        for (int run = 0; run < 5000; run++) {
            Tree tree = tree(4);
            assertTrue(
                    Filter.parse("(" + tree.text + ") == " + (long) tree.value).test(ATTRIBUTES), tree::toString);
            assertFalse(Filter.parse("1 or .missing or " + tree.text).test(ATTRIBUTES), tree::toString);
        }
    }

    @Test
    void damagedTextIsRefusedWithASuffixOrEvaluated() {
        String noise = "()[]'\"\\.,-!*e9 x{}:";
        int refused = 0;
        for (int run = 0; run < 20_000; run++) {
            StringBuilder text = new StringBuilder(tree(3).text);
            text.insert(random.nextInt(text.length() + 1), noise.charAt(random.nextInt(noise.length())));
            byte[] attributes = ATTRIBUTES.clone();
            attributes[random.nextInt(attributes.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt() : noise.charAt(random.nextInt(noise.length())));
            Filter filter;
            try {
                filter = Filter.parse(text.toString());
            } catch (IllegalArgumentException invalid) {
                assertTrue(text.toString().endsWith(String.valueOf(invalid.getMessage())), text::toString);
                refused++;
                continue;
            }
            assertDoesNotThrow(() -> filter.test(attributes), text::toString);
        }
        assertTrue(refused > 1000 && refused < 19_000, refused + " refused");
    }

    @Test
    void nestingIsLimitedButLengthIsNot() {
        assertThrows(IllegalArgumentException.class, () -> Filter.parse("(".repeat(100_000)));
        assertTrue(Filter.parse(".a == 1 or ".repeat(100_000) + ".a == 3").test(ATTRIBUTES));
    }
}
