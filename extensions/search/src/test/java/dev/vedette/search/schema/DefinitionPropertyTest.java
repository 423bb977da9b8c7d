package dev.vedette.search.schema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.SearchException;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Generates definitions whose names are often keywords. {@code -Dvedette.sim.seed} sets the seed. */
class DefinitionPropertyTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final int ROUNDS = 10_000;

    /** One byte per char. Includes the empty string, a UTF-8 letter and malformed UTF-8. */
    private static final String[] TOKENS =
            ("a b c d e f $.x  \u00c3\u0089 \u00ff \0 0 1 2 -1 -0 1e-30 inf nan 99999999999 , AS as tag"
                            + " TEXT GEO VECTOR weight SORTABLE unf NOINDEX separator phonetic SCHEMA PREFIX STOPWORDS FILTER")
                    .split(" ");

    private static final String[] OPTIONS = {
        "ON JSON", "ON HASH", "PREFIX 0", "PREFIX 2 ? ?", "FILTER @a>1", "FILTER ?", "LANGUAGE French",
                "LANGUAGE_FIELD ?",
        "SCORE 0.1", "SCORE ?", "SCORE_FIELD ?", "STOPWORDS 0", "STOPWORDS 2 ? ?", "NOHL", "NOFREQS", "MAXTEXTFIELDS"
    };

    private static final String[] TYPES = {
        "TEXT",
        "TEXT WEIGHT ?",
        "TEXT NOSTEM WEIGHT 0.3 SORTABLE UNF",
        "TEXT INDEXEMPTY WITHSUFFIXTRIE",
        "TAG",
        "TAG SORTABLE",
        "TAG SEPARATOR ? CASESENSITIVE",
        "NUMERIC",
        "NUMERIC NOINDEX SORTABLE",
        "GEO INDEXMISSING",
        "VECTOR FLAT 6 TYPE UINT8 DIM 7 DISTANCE_METRIC COSINE",
        "VECTOR HNSW 10 M 4 DIM 2 EF_RUNTIME ? DISTANCE_METRIC L2 TYPE BFLOAT16 INDEXMISSING"
    };

    private final Random random = new Random(SEED);

    @Test
    void aWrittenDefinitionParsesToItself() {
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<String> create = create();
            IndexDefinition definition = check(create, () -> DefinitionParser.create(args(create), _ -> null));
            if (definition != null) {
                accepted++;
                List<String> alter = expand("FT.ALTER i SCHEMA ADD " + attribute());
                check(alter, () -> DefinitionParser.alter(definition, args(alter), false, _ -> null));
            }
        }
        assertTrue(accepted > ROUNDS / 10, "seed " + SEED + " gave only " + accepted + " valid definitions");
    }

    @Test
    void damagedCommandsAreRefusedOrParsed() {
        int refused = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<String> command = create();
            int at = 1 + random.nextInt(command.size() - 1);
            switch (random.nextInt(4)) {
                case 0 -> command.remove(at);
                case 1 -> command.add(at, pick(TOKENS));
                case 2 -> command.set(at, pick(TOKENS));
                default -> command.subList(at, command.size()).clear();
            }
            if (check(command, () -> DefinitionParser.create(args(command), _ -> null)) == null) {
                refused++;
            }
        }
        assertTrue(refused > ROUNDS / 2, "seed " + SEED + " gave only " + refused + " invalid definitions");
    }

    /** Returns null if the command is refused. */
    private static @Nullable IndexDefinition check(List<String> command, Supplier<IndexDefinition> parser) {
        String context = "seed " + SEED + ": " + command;
        IndexDefinition definition;
        try {
            definition = parser.get();
        } catch (SearchException refused) {
            return null;
        } catch (RuntimeException e) {
            throw new AssertionError(context, e);
        }
        Args written = Args.of(DefinitionWriter.command(definition));
        IndexDefinition parsed = assertDoesNotThrow(() -> DefinitionParser.create(written, _ -> null), context);
        assertArrayEquals(definition.prefixes().toArray(), parsed.prefixes().toArray(), context);
        assertEquals(withoutPrefixes(definition), withoutPrefixes(parsed), context);
        return definition;
    }

    private static IndexDefinition withoutPrefixes(IndexDefinition d) {
        return new IndexDefinition(
                d.name(),
                d.keyType(),
                List.of(),
                d.filter(),
                d.language(),
                d.languageField(),
                d.defaultScore(),
                d.scoreField(),
                d.stopWords(),
                d.options(),
                d.attributes());
    }

    private List<String> create() {
        StringBuilder template = new StringBuilder("FT.CREATE ?");
        for (int left = random.nextInt(4); left > 0; left--) {
            template.append(' ').append(pick(OPTIONS));
        }
        template.append(" SCHEMA");
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            template.append(' ').append(attribute());
        }
        return expand(template.toString());
    }

    private String attribute() {
        return (random.nextBoolean() ? "? " : "? AS ? ") + pick(TYPES);
    }

    /** Replaces each question mark with a random token. */
    private List<String> expand(String template) {
        return new ArrayList<>(Arrays.stream(template.split(" "))
                .map(word -> word.equals("?") ? pick(TOKENS) : word)
                .toList());
    }

    private String pick(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static Args args(List<String> command) {
        return Args.of(ByteText.bytes(command));
    }
}
