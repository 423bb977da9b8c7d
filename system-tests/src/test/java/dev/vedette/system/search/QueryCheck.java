package dev.vedette.system.search;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.system.search.RandomQuery.Clause;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * One random FT.SEARCH, and its expected reply from a scan of the model. The order of ties is unspecified, so each row must be
 * a distinct match that has the expected sort value.
 */
final class QueryCheck {

    private static final double TOLERANCE = 1e-4;
    private static final int ALL_ROWS = 1000;

    private final Map<String, ModelDocument> indexed;
    private final Map<String, ModelDocument> matches = new TreeMap<>();
    private final List<Object> command = new ArrayList<>();
    private final boolean knn;
    private final int total;
    private final int offset;
    private final int count;

    /** Increases from row to row. NaN, for a missing value, comes last. */
    private ToDoubleFunction<ModelDocument> order = _ -> 0;

    QueryCheck(SearchModel model, Random random) {
        boolean json = random.nextBoolean();
        int dialect = random.nextInt(3) == 0 ? 1 : 2;
        indexed = model.indexed(json);
        knn = dialect == 2 && random.nextInt(3) == 0;
        RandomQuery generator = new RandomQuery(random, dialect, indexed.values());
        Clause filter = random.nextInt(10) == 0 ? new Clause("*", _ -> true) : generator.clause(3);
        indexed.forEach((key, document) -> {
            if (filter.matches().test(document) && (!knn || document.has("vector"))) {
                matches.put(key, document);
            }
        });
        add("FT.SEARCH", SearchModel.alias(json));
        if (knn) {
            int k = 1 + random.nextInt(12);
            RandomQuery.Target target = generator.target();
            add("(" + filter.text() + ")=>[KNN " + k + " @" + target.attribute() + " $" + target.parameter()
                    + " AS d]");
            add("SORTBY", "d", "RETURN", 2, "version", "d");
            order = target.distance();
            total = Math.min(k, matches.size());
        } else {
            add(filter.text(), "RETURN", 1, "version");
            if (random.nextBoolean()) {
                sortBy(random.nextBoolean() ? "rank" : "version", random.nextBoolean());
            }
            total = matches.size();
        }
        boolean paged = random.nextInt(3) == 0;
        offset = paged ? random.nextInt(6) : 0;
        count = paged ? 1 + random.nextInt(8) : ALL_ROWS;
        add("LIMIT", offset, count, "DIALECT", dialect);
        if (!generator.parameters().isEmpty()) {
            add("PARAMS", generator.parameters().size());
            command.addAll(generator.parameters());
        }
    }

    private void sortBy(String field, boolean ascending) {
        add("SORTBY", field, ascending ? "ASC" : "DESC");
        order = document -> document.has(field) ? (ascending ? 1.0 : -1.0) * first(document, field) : Double.NaN;
    }

    private void add(Object... arguments) {
        command.addAll(List.of(arguments));
    }

    /** Sends the query, compares the reply, and returns the number of rows. */
    int run(RedirectedClient client, int port) throws IOException {
        List<Reply> reply = client.call(port, command).elements();
        try {
            return compare(reply);
        } catch (AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + "\nquery: " + RedirectedClient.describe(command) + "\nreply: " + reply
                            + "\nmatches: " + matches,
                    e);
        }
    }

    private int compare(List<Reply> reply) {
        List<Double> expected = matches.values().stream()
                .map(order::applyAsDouble)
                .sorted(Comparator.naturalOrder())
                .limit(total)
                .skip(offset)
                .limit(count)
                .toList();
        Set<String> seen = new HashSet<>();
        for (int row = 0; 1 + 2 * row < reply.size(); row++) {
            String key = String.valueOf(reply.get(1 + 2 * row).text());
            assertTrue(matches.containsKey(key), () -> key + " must not match: " + indexed.get(key));
            assertTrue(seen.add(key), () -> key + " is returned twice");
            assertTrue(row < expected.size(), "too many rows");
            ModelDocument document = requireNonNull(matches.get(key));
            Map<String, String> fields = reply.get(2 + 2 * row).fields();
            assertEquals(Integer.toString(first(document, "version")), fields.get("version"), "the version of " + key);
            assertEquals(expected.get(row), order.applyAsDouble(document), TOLERANCE, "the position of " + key);
            if (knn) {
                double distance = Double.parseDouble(requireNonNull(fields.get("d")));
                assertEquals(expected.get(row), distance, TOLERANCE, "the distance of " + key);
            }
        }
        assertEquals(new Reply.Int(total), reply.getFirst(), "the total");
        assertEquals(expected.size(), seen.size(), "the number of rows");
        return seen.size();
    }

    private static int first(ModelDocument document, String field) {
        return document.values(field, Integer.class).getFirst();
    }
}
