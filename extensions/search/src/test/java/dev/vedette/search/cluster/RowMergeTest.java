package dev.vedette.search.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.commands.Args;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryText;
import dev.vedette.search.rows.RowOrder;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionParser;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowMergeTest {

    private static final long SEED = Long.getLong("vedette.sim.seed", 1);
    private static final QueryText QUERY = new QueryText("*", 2, Map.of(), false, false, List.of(), -1, false);
    private static final Attribute VECTOR = DefinitionParser.create(
                    Args.of("FT.CREATE i SCHEMA v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2".split(" ")),
                    path -> null)
            .attributes()
            .getFirst();

    @Test
    void shardsReturnTheSameAsOneServer() {
        Random random = new Random(SEED);
        for (int i = 0; i < 3000; i++) {
            String sortBy = Arrays.asList(null, "n", "d").get(random.nextInt(3));
            RowRequest request = new RowRequest(
                    QUERY,
                    null,
                    "BM25STD",
                    null,
                    sortBy,
                    random.nextBoolean(),
                    random.nextInt(8),
                    random.nextInt(8),
                    false,
                    List.of());
            Node query = random.nextBoolean()
                    ? new Node.All()
                    : new Node.Nearest(new Node.All(), VECTOR, new float[1], random.nextInt(15), 0, "d");
            List<Row> all = new ArrayList<>();
            List<List<Row>> shards = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            for (int key = random.nextInt(30); key > 0; key--) {
                Double distance = (double) random.nextInt(10);
                Double number = random.nextInt(4) == 0 ? null : Double.valueOf(random.nextInt(10));
                Row row = new Row(
                        ByteText.bytes("k" + key),
                        random.nextInt(5),
                        "d".equals(sortBy) ? distance : number,
                        Map.of("d", distance),
                        new LinkedHashMap<>());
                all.add(row);
                shards.get(random.nextInt(shards.size())).add(row);
            }

            RowMerge merge = new RowMerge(request, query);
            Rows merged = merge.merge(shards.stream()
                    .map(shard -> search(shard, query, merge.shardRequest()))
                    .toList());

            assertEquals(search(all, query, request), merged, "seed " + SEED + ", case " + i);
        }
    }

    /** A model of one server. */
    private static Rows search(List<Row> documents, Node query, RowRequest request) {
        List<Row> matches = documents;
        Comparator<Row> order = RowOrder.comparator(request);
        if (query instanceof Node.Nearest nearest) {
            Comparator<Row> byDistance = Comparator.<Row>comparingDouble(
                            row -> row.distances().getOrDefault("d", 0.0))
                    .thenComparing(row -> ByteText.of(row.key()));
            matches = documents.stream().sorted(byDistance).limit(nearest.k()).toList();
            order = request.sortBy() == null ? byDistance : order;
        }
        return new Rows(
                matches.size(),
                matches.stream()
                        .sorted(order)
                        .skip(request.offset())
                        .limit(request.count())
                        .toList());
    }
}
