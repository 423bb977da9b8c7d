package dev.vedette.search.find;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MarkupTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final String HIGHLIGHT = "HIGHLIGHT TAGS < >";
    private static final IndexDefinition INDEX =
            DefinitionParser.create(Args.of("FT.CREATE idx SCHEMA t TEXT u TEXT".split(" ")), _ -> null);

    @Test
    void highlightsTheWordsThatTheQueryFinds() {
        String text = "The Kettles, a kettle and a copper pot.";
        assertEquals("The <Kettles>, a <kettle> and a copper pot.", mark("kettle -pot @u:copper", HIGHLIGHT, text));
        assertEquals("The Kettles, a <kettle> and a copper pot.", mark("kettle", HIGHLIGHT + " VERBATIM", text));
        assertEquals("The Kettles, a kettle and a <copper> <pot>.", mark("th* | *opp* | ~*ot", HIGHLIGHT, text));
        assertEquals("The <Kettles>, a kettle and a <copper> pot.", mark("w'k*t?es' %coper%", HIGHLIGHT, text));
        assertEquals("The Kettles, a <kettle> and a copper pot.", mark("%%etle%%", HIGHLIGHT, text));
    }

    @Test
    void highlightsStemsOfShortWordsNextToLineBreaks() {
        assertEquals("<fried>\r\n<rice>\nbowl", mark("fry rice", HIGHLIGHT, "fried\r\nrice\nbowl"));
    }

    @Test
    void summariesKeepTheBestFragmentsInOrder() {
        String filler = " one two three four five six seven eight nine ten ";
        String text = "Start" + filler + "red" + filler + "red\n blue" + filler + "blue" + filler;
        assertEquals("ten red one|ten red blue one|", mark("red blue", "SUMMARIZE FRAGS 2 LEN 2 SEPARATOR |", text));
        assertEquals("ten <red> <blue> one... ", mark("red blue", "SUMMARIZE FRAGS 1 LEN 2 " + HIGHLIGHT, text));
        assertEquals("Start one", mark("green", "SUMMARIZE FRAGS 1 LEN 2", text));
    }

    @Test
    void markupOnlyAddsTagsToPartsOfTheText() {
        Random random = new Random(SEED);
        int[] letters = "xxy  .\\é😀".codePoints().toArray();
        for (int round = 0; round < 2000; round++) {
            StringBuilder builder = new StringBuilder();
            random.ints(random.nextInt(80), 0, letters.length).forEach(i -> builder.appendCodePoint(letters[i]));
            String text = builder.toString().replaceAll(" +", " ");
            String context = "seed " + SEED + ": " + text;
            assertEquals(text, mark("x*", HIGHLIGHT, text).replaceAll("[<>]", ""), context);
            String summary = mark("x*", HIGHLIGHT + " SUMMARIZE SEPARATOR | LEN " + random.nextInt(4), text);
            for (String fragment : summary.replaceAll("[<>]", "").split("\\|")) {
                assertTrue(text.contains(fragment), context);
            }
        }
    }

    private static String mark(String query, String options, String text) {
        Args args = Args.of("FT.SEARCH", "idx", query);
        for (byte[] option : Args.of(options.split(" ")).toArrays()) {
            args.add(option);
        }
        SearchArguments arguments = new SearchArguments(args, 2);
        Node tree = QueryParser.parse(arguments.query(INDEX), INDEX);
        WordMatcher matcher = new WordMatcher(
                tree, INDEX.attributes().getFirst(), INDEX.stopWords(), "english", Deadline.afterMillis(0, () -> true));
        return arguments.markup().apply(List.of("t"), text, matcher);
    }
}
