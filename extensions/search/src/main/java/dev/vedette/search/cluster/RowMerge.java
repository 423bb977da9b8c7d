package dev.vedette.search.cluster;

import dev.vedette.search.query.Node;
import dev.vedette.search.rows.RowOrder;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.rows.Rows.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a request for rows among the shards, and merges their rows into those that a single server would return. */
final class RowMerge {

    private final RowRequest request;
    private final Node.@Nullable Nearest nearest;

    RowMerge(RowRequest request, Node query) {
        this.request = request;
        nearest = query instanceof Node.Nearest root ? root : null;
    }

    /** Returns the request for each shard. */
    RowRequest shardRequest() {
        long count = request.count() == 0 ? 0 : (long) request.offset() + request.count();
        if (nearest != null && count > 0) {
            // In any other order, the page depends on which of a shard's neighbors are among the nearest overall.
            boolean byDistance = nearest.distanceName().equals(request.sortBy()) && request.ascending();
            count = byDistance ? Math.min(count, nearest.k()) : nearest.k();
        }
        return request.page(0, Math.toIntExact(count));
    }

    /** Merges the replies to {@link #shardRequest}. */
    Rows merge(List<Rows> shards) {
        long total = 0;
        List<Row> rows = new ArrayList<>();
        for (Rows shard : shards) {
            total += shard.total();
            rows.addAll(shard.rows());
        }
        if (nearest != null) {
            total = Math.min(total, nearest.k());
            rows.sort(byDistance(nearest.distanceName()));
            rows = rows.subList(0, Math.min(rows.size(), nearest.k()));
        }
        if (nearest == null || request.sortBy() != null) {
            rows.sort(RowOrder.comparator(request));
        }
        int from = Math.min(request.offset(), rows.size());
        return new Rows(total, List.copyOf(rows.subList(from, from + Math.min(request.count(), rows.size() - from))));
    }

    private static Comparator<Row> byDistance(String name) {
        return Comparator.<Row>comparingDouble(row -> row.distances().getOrDefault(name, Double.NaN))
                .thenComparing(Row::key, Arrays::compareUnsigned);
    }
}
