package dev.vedette.search.aggregate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Runs aggregations on generated documents, in which every loaded field is the document's number. */
class PipelineTest {

    private static final IndexDefinition INDEX =
            DefinitionParser.create(Args.of("FT.CREATE idx SCHEMA n NUMERIC SORTABLE".split(" ")), _ -> null);

    private final List<String> fetches = new ArrayList<>();
    private long documents;
    private int checksLeft = Integer.MAX_VALUE;

    private final class Source implements RowSource {
        @Override
        public IndexDefinition definition() {
            return INDEX;
        }

        @Override
        public Deadline deadline() {
            return Deadline.afterMillis(0, () -> checksLeft-- > 0);
        }

        @Override
        public Rows fetch(RowRequest request) {
            fetches.add(request.offset() + "+" + request.count());
            List<Rows.Row> rows = new ArrayList<>();
            for (long n = request.offset(); n < documents && rows.size() < request.count(); n++) {
                byte[] number = String.valueOf(n).getBytes(UTF_8);
                SequencedMap<String, byte[]> fields = new LinkedHashMap<>();
                request.loads().forEach(load -> fields.put(load.name(), number));
                rows.add(new Rows.Row(number, 1, null, Map.of(), fields));
            }
            return new Rows(documents, rows);
        }

        @Override
        public List<String> tagValues(String attribute) {
            throw new UnsupportedOperationException();
        }

        @Override
        public IndexStatus status() {
            throw new UnsupportedOperationException();
        }
    }

    private String run(String clauses) {
        Args args = Args.of(("FT.AGGREGATE idx * " + clauses).split(" "));
        Result result = Pipeline.run(AggregationParser.parse(args, 2), new Source());
        return result.total() + " " + text(result.rows());
    }

    private static String text(Object element) {
        return switch (element) {
            case byte[] bytes -> new String(bytes, UTF_8);
            case List<?> list -> list.stream().map(PipelineTest::text).collect(Collectors.joining(" "));
            default -> "null";
        };
    }

    private void assertRefused(String clauses, String reason) {
        String reply = assertThrows(SearchException.class, () -> run(clauses)).reply();
        assertTrue(reply.contains(reason), reply);
    }

    @Test
    void tooManyMatchesFailBeforeTheyAreLoaded() {
        documents = Limits.RESULTS_MAX + 1;
        assertRefused("GROUPBY 0 REDUCE SUM 1 @n", "limit of 1000000 rows");
        assertRefused("LIMIT 0 2147483647", "limit of 1000000 rows");
        assertRefused("LIMIT 999999 2", "limit of 1000000 rows");
        assertEquals(List.of("0+1000", "0+1000", "999999+1"), fetches);
    }

    @Test
    void aLeadingLimitAndACountNeedNoFullFetch() {
        documents = 5_000_000;
        assertEquals("5000000 n 7 m 14 n 8 m 16", run("APPLY @n*2 AS m LIMIT 7 2"));
        assertEquals("1 c 5000000 d 5", run("GROUPBY 0 REDUCE COUNT 0 AS c APPLY @c/1e6 AS d"));
        assertEquals(List.of("7+2", "0+0"), fetches);
    }

    @Test
    void allRowsReachTheSteps() {
        for (long count : List.of(999L, 1000L, 1001L, 3000L)) {
            documents = count;
            assertEquals("1 s " + count * (count - 1) / 2, run("GROUPBY 0 REDUCE SUM 1 @n AS s"));
        }
    }

    @Test
    void sortingKeepsTenRowsUnlessMaxOrLimitIsGiven() {
        documents = 30;
        String count = " GROUPBY 0 REDUCE COUNT 0 AS c";
        assertEquals("1 c 10", run("SORTBY 1 @n" + count));
        assertEquals("1 c 20", run("SORTBY 1 @n MAX 20" + count));
        assertEquals("1 c 25", run("SORTBY 1 @n APPLY 1 AS one LIMIT 0 25" + count));
        assertEquals("30 n 28 n 27", run("LIMIT 1 2 SORTBY 2 @n DESC"));
        assertEquals("30 n 27", run("SORTBY 2 @n DESC MAX 3 LIMIT 2 5"));
    }

    @Test
    void stepsCheckTheDeadline() {
        documents = 100;
        for (String step : List.of("APPLY @n AS m", "FILTER @n", "SORTBY 1 @n", "GROUPBY 1 @n")) {
            checksLeft = 150;
            assertRefused(step + " FILTER 0 LIMIT 0 0", "Timeout limit was reached");
        }
    }

    @Test
    void sizesAreLimited() {
        documents = 1;
        assertRefused("APPLY split('" + "x,".repeat(1001) + "') AS a APPLY @a AS b GROUPBY 2 @a @b", "1000000 groups");
        assertRefused("FILTER 1 ".repeat(AggregationParser.PARTS_MAX + 1), "limit of 4096 steps");
        assertRefused("FILTER $p FILTER $p PARAMS 2 p " + "x".repeat(600_000), "together are longer than the limit");
        try (WorkingMemory others = new WorkingMemory()) {
            others.take(Runtime.getRuntime().maxMemory() / 4 - 500);
            assertRefused("APPLY '" + "x".repeat(500) + "' AS a", "OOM");
            assertEquals("1 a x", run("APPLY 'x' AS a"));
        }
    }

    @Test
    void anyArgumentsGiveAResultOrAnErrorReply() {
        long seed = Long.getLong("vedette.sim.seed", 1);
        Random random = new Random(seed);
        String[] clauses =
                ("LOAD *|LOAD 3 @n AS m|APPLY split(@n) AS m|FILTER @n>1|GROUPBY 1 @n|GROUPBY 0 REDUCE COUNT 0|"
                                + "GROUPBY 1 @m REDUCE TOLIST 1 @n AS n|GROUPBY 0 REDUCE QUANTILE 2 @n 1 AS m|SORTBY 2 @n DESC|"
                                + "GROUPBY 0 REDUCE FIRST_VALUE 3 @n BY @m|SORTBY 1 @m MAX 2|LIMIT 1 9223372036854775807|LIMIT 9 1|"
                                + "WITHCURSOR COUNT 1|ADDSCORES|PARAMS 2 a b")
                        .split("\\|");
        documents = 4;
        int results = 0;
        for (int run = 0; run < 5000; run++) {
            List<String> words = new ArrayList<>();
            random.ints(random.nextInt(1, 5), 0, clauses.length)
                    .forEach(i -> words.addAll(List.of(clauses[i].split(" "))));
            if (random.nextBoolean()) {
                words.remove(random.nextInt(words.size()));
            }
            try {
                run(String.join(" ", words));
                results++;
            } catch (SearchException refused) {
                assertFalse(refused.reply().isBlank());
            } catch (RuntimeException bug) {
                throw new AssertionError("seed " + seed + ": " + words, bug);
            }
        }
        assertTrue(results > 500, "seed " + seed + ": only " + results + " commands were valid");
    }
}
