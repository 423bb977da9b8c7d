package dev.vedette.search.aggregate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.commands.Args;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.ResultLimit;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.TopRows;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.search.schema.IndexDefinition;
import java.nio.ByteBuffer;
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
    private long peakBytes;
    private long freeBytes;
    private int checksLeft = Integer.MAX_VALUE;

    private final class Source implements RowSource {
        private final Deadline deadline = Deadline.afterMillis(0, () -> checksLeft-- > 0);

        Source() {
            if (freeBytes > 0) {
                deadline.memory().take(Runtime.getRuntime().maxMemory() / 4 - freeBytes);
            }
        }

        @Override
        public IndexDefinition definition() {
            return INDEX;
        }

        @Override
        public Deadline deadline() {
            return deadline;
        }

        @Override
        public Rows fetch(RowRequest request) {
            fetches.add(request.offset() + "+" + request.count());
            List<Rows.Row> rows = new ArrayList<>();
            for (long n = request.offset(); n < documents && rows.size() < request.count(); n++) {
                rows.add(row(n, request));
            }
            return new Rows(documents, rows);
        }

        /** Visits the documents against the order of their keys. */
        @Override
        public long scan(RowRequest request, List<RowRequest.Load> columns, Visitor visitor) {
            for (long n = documents - 1; n >= 0; n--) {
                visitor.visit(row(n, request), List.of());
                peakBytes = Math.max(peakBytes, memory().takenBytes());
            }
            return documents;
        }

        private static Rows.Row row(long n, RowRequest request) {
            byte[] number = String.valueOf(n).getBytes(UTF_8);
            SequencedMap<String, byte[]> fields = new LinkedHashMap<>();
            request.loads().forEach(load -> fields.put(load.name(), number));
            return new Rows.Row(ByteBuffer.allocate(Long.BYTES).putLong(n).array(), 1, null, Map.of(), fields);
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
        Result result = Pipeline.run(AggregationParser.parse(args, 2, ResultLimit.NONE), new Source());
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
    void memoryFollowsTheGroupsAndThePage() {
        documents = Limits.RESULTS_MAX + 1;
        assertEquals("1 s 500000500000", run("GROUPBY 0 REDUCE SUM 1 @n AS s"));
        documents = 20_000;
        assertEquals("20000 n 1 n 2", run("SORTBY 1 @n LIMIT 1 2"));
        assertEquals(
                "2 g 0 f 0 g 1 f 1",
                run("APPLY @n%2 AS g GROUPBY 1 @g REDUCE FIRST_VALUE 1 @n AS f REDUCE RANDOM_SAMPLE 2 @n 3"
                        + " REDUCE STDDEV 1 @n REDUCE TOLIST 1 @g GROUPBY 2 @g @f"));
        assertTrue(peakBytes < 10_000, peakBytes + " bytes");
    }

    @Test
    void reducersThatKeepValuesAccountForThem() {
        documents = 1000;
        freeBytes = 10_000;
        for (String reducer :
                List.of("TOLIST 1 @n", "COUNT_DISTINCT 1 @n", "QUANTILE 2 @n 1", "RANDOM_SAMPLE 2 @n 500")) {
            assertRefused("GROUPBY 0 REDUCE " + reducer + " LIMIT 0 0", "OOM");
        }
        assertRefused("GROUPBY 1 @n LIMIT 0 0", "OOM");
        assertRefused("LOAD 1 @n", "OOM");
    }

    @Test
    void aCursorIsChargedOnlyForItsFormattedRows() {
        documents = 1000;
        Args args = Args.of("FT.AGGREGATE idx * LOAD 1 @n WITHCURSOR".split(" "));
        long bytes = Pipeline.run(AggregationParser.parse(args, 2, ResultLimit.NONE), new Source())
                .bytes();
        assertTrue(bytes > 70 * documents && bytes < 150 * documents, bytes + " bytes");
    }

    @Test
    void aPageHoldsAMillionRowsAtMost() {
        TopRows<Integer> rows = new TopRows<>(Integer.MAX_VALUE, Integer::compare, _ -> 0, new Source().memory());
        for (int i = 0; i < Limits.RESULTS_MAX; i++) {
            rows.add(0);
        }
        String reply = assertThrows(SearchException.class, () -> rows.add(0)).reply();
        assertTrue(reply.contains("limit of 1000000 rows"), reply);
    }

    @Test
    void theOrderOfArrivalDoesNotShow() {
        documents = 6;
        assertEquals("3 n 3 n 4 n 5", run("FILTER @n>2"));
        assertEquals("1 l 0 1 2 3", run("APPLY @n%4 AS g GROUPBY 0 REDUCE TOLIST 1 @g AS l"));
        assertEquals("3 n 4", run("FILTER @n>2 LIMIT 1 1"));
        assertEquals("6 n 0 g 0 n 2 g 0", run("APPLY @n%2 AS g SORTBY 1 @g MAX 2"));
        assertEquals("6 n 5 g 1 n 3 g 1", run("APPLY @n%2 AS g SORTBY 2 @g DESC MAX 2"));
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
    }

    @Test
    void sortByMaxAndLimitAreOneStep() {
        documents = 30;
        assertEquals("30 n 27 n 26", run("SORTBY 2 @n DESC MAX 3 LIMIT 2 2"));
        assertEquals("30 n 2", run("LIMIT 2 5 SORTBY 1 @n MAX 1"));
        assertEquals("30 n 1 n 2", run("SORTBY 1 @n LIMIT 3 1 LIMIT 1 2"));
        assertEquals("27 n 3 n 4", run("SORTBY 1 @n FILTER @n>2 LIMIT 0 5"));
        assertEquals("27 n 3 n 4", run("LIMIT 0 5 FILTER @n>2 SORTBY 1 @n"));
    }

    @Test
    void ordersThatRedisRefusesWork() {
        documents = 30;
        assertEquals("30 n 29 m -29", run("LIMIT 0 1 APPLY -@n AS m SORTBY 1 @m"));
        assertEquals("30 n 29", run("SORTBY 1 @n SORTBY 2 @n DESC MAX 1"));
        assertEquals("30 n 1 n 0", run("SORTBY 1 @n MAX 2 SORTBY 2 @n DESC"));
    }

    @Test
    void stepsCheckTheDeadline() {
        documents = 1000;
        for (String step : List.of("APPLY @n AS m", "FILTER @n", "SORTBY 1 @n", "GROUPBY 1 @n")) {
            checksLeft = 3;
            assertRefused(step + " FILTER 0 LIMIT 0 0", "Timeout limit was reached");
        }
    }

    @Test
    void sizesAreLimited() {
        documents = 1;
        assertRefused("APPLY split('" + "x,".repeat(1001) + "') AS a APPLY @a AS b GROUPBY 2 @a @b", "1000000 groups");
        assertRefused("FILTER 1 ".repeat(AggregationParser.PARTS_MAX + 1), "limit of 4096 steps");
        assertRefused("FILTER $p FILTER $p PARAMS 2 p " + "x".repeat(600_000), "together are longer than the limit");
        freeBytes = 500;
        assertRefused("APPLY '" + "x".repeat(500) + "' AS a", "OOM");
        assertEquals("1 a x", run("APPLY 'x' AS a"));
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
