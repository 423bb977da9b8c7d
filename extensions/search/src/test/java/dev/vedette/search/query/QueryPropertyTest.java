package dev.vedette.search.query;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.limits.SearchException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Seeded property tests of the parser. {@code -Dvedette.sim.seed} sets the seed. */
class QueryPropertyTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);

    private static final String[] TOKENS =
            ("x the é \ud83d 1 -1.5 inf ( ) [ ] { } | - ~ * % \" ' \\ : ; , . = => =>[ =>{ < != @ @t:"
                            + " @tag:{ @n @n:[ @g:[ @v @v:[ @zz: $ $k $vec $word $weight: $slop: w' KNN AS VECTOR_RANGE km ismissing(@ \n")
                    .split(" ");

    private final Random random = new Random(SEED);

    @Test
    void aPrintedTreeParsesToItself() {
        for (int round = 0; round < 4000; round++) {
            int dialect = 1 + round % 2;
            RandomQuery generator = new RandomQuery(random, dialect);
            Node tree = generator.tree();
            String text = generator.print(tree);
            String context = context(text, dialect);
            assertEquals(Trees.show(tree), assertDoesNotThrow(() -> Trees.parse(text, dialect), context), context);
        }
    }

    @Test
    void randomTextIsParsedOrRefused() {
        int accepted = 0;
        for (int round = 0; round < 30_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int left = random.nextInt(9); left > 0; left--) {
                text.append(token());
            }
            accepted += isAccepted(text.toString(), 1 + round % 2) ? 1 : 0;
        }
        assertTrue(accepted > 1000 && accepted < 29_000, "seed " + SEED + ": accepted " + accepted);
    }

    @Test
    void mutatedTextIsParsedOrRefused() {
        int accepted = 0;
        for (int round = 0; round < 6000; round++) {
            RandomQuery generator = new RandomQuery(random, 1 + random.nextInt(2));
            StringBuilder text = new StringBuilder(generator.print(generator.tree()));
            for (int left = 1 + random.nextInt(2); left > 0; left--) {
                int at = random.nextInt(text.length() + 1);
                int removed = random.nextInt(10) == 0 ? text.length() : random.nextInt(3);
                text.replace(at, at + removed, random.nextBoolean() ? "" : token());
            }
            accepted += isAccepted(text.toString(), 1 + round % 2) ? 1 : 0;
        }
        assertTrue(accepted > 300 && accepted < 5700, "seed " + SEED + ": accepted " + accepted);
    }

    private String token() {
        return TOKENS[random.nextInt(TOKENS.length)] + (random.nextInt(3) == 0 ? " " : "");
    }

    /** Also checks that a valid query stays valid with an added clause, and keeps its distances. */
    private static boolean isAccepted(String text, int dialect) {
        QueryText query = Trees.query(text, dialect);
        return assertDoesNotThrow(
                () -> {
                    Node tree;
                    try {
                        tree = QueryParser.parse(query, Trees.INDEX);
                    } catch (SearchException refused) {
                        return false;
                    }
                    QueryText restricted = Trees.query(QueryParser.restrict(query, Trees.INDEX, "@n:[1 2]"), dialect);
                    assertEquals(
                            List.copyOf(Distances.names(tree)),
                            List.copyOf(Distances.names(QueryParser.parse(restricted, Trees.INDEX))));
                    return true;
                },
                context(text, dialect));
    }

    private static String context(String text, int dialect) {
        return "seed " + SEED + ", dialect " + dialect + ": " + text;
    }
}
