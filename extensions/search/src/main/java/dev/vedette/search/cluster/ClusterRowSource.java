package dev.vedette.search.cluster;

import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Limits;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.query.Node;
import dev.vedette.search.query.QueryParser;
import dev.vedette.search.rows.IndexStatus;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.Rows;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import java.util.List;

/** An index in all shards. Its methods wait for the event loop, so they must not be called on it. */
public final class ClusterRowSource implements RowSource {

    /** A scan starts with this many rows of each shard, which show the number and the size of the matches. */
    private static final int FIRST_BATCH_ROWS = 256;

    private static final int BATCH_BYTES = 4 << 20;

    private final ExtensionHost host;
    private final IndexDefinition definition;
    private final Deadline deadline;
    private final FanOut fanOut;

    public ClusterRowSource(ExtensionHost host, IndexDefinition definition, Deadline deadline) {
        this.host = host;
        this.definition = definition;
        this.deadline = deadline;
        fanOut = new FanOut(host, definition, deadline, 0, ShardRequest.SLOTS);
    }

    @Override
    public IndexDefinition definition() {
        return definition;
    }

    @Override
    public Deadline deadline() {
        return deadline;
    }

    @Override
    public Rows fetch(RowRequest request) {
        RowMerge merge = new RowMerge(request, QueryParser.parse(request.query(), definition));
        return merge.merge(fanOut.run(new ShardRequest.Fetch(merge.shardRequest()), this::decode));
    }

    private Rows decode(byte[] reply) {
        Rows rows = ShardReplies.decodeRows(reply);
        memory().take(bytes(rows));
        return rows;
    }

    private static long bytes(Rows rows) {
        return rows.rows().stream().mapToLong(Rows.Row::bytes).sum();
    }

    @Override
    public long scan(RowRequest request, List<RowRequest.Load> columns, Visitor visitor) {
        if (QueryParser.parse(request.query(), definition) instanceof Node.Nearest nearest) {
            Rows found = fetch(request.page(0, nearest.k()));
            found.rows().forEach(row -> visitor.visit(row, List.of()));
            return found.total();
        }
        return scan(request.page(0, FIRST_BATCH_ROWS), 0, ShardRequest.SLOTS, visitor);
    }

    /** Splits a range of slots until its matches fit one batch. The shards keep no state between the requests. */
    private long scan(RowRequest request, int firstSlot, int endSlot, Visitor visitor) {
        int slots = endSlot - firstSlot;
        RowRequest batch = slots == 1 ? request.page(0, Limits.RESULTS_MAX) : request;
        FanOut range = new FanOut(host, definition, deadline, firstSlot, endSlot);
        List<Rows> shards = range.run(new ShardRequest.Fetch(batch), this::decode);
        long total = shards.stream().mapToLong(Rows::total).sum();
        boolean complete = shards.stream().allMatch(shard -> shard.total() <= batch.count());
        long rowBytes = 1;
        for (Rows shard : shards) {
            if (complete) {
                shard.rows().forEach(row -> visitor.visit(row, List.of()));
            } else if (shard.total() > batch.count()) {
                rowBytes = Math.max(rowBytes, bytes(shard) / batch.count());
            }
            memory().giveBack(bytes(shard));
            shard.rows().clear();
        }
        if (complete) {
            return total;
        } else if (slots == 1) {
            throw new SearchException("Slot " + firstSlot + " has more than the limit of " + Limits.RESULTS_MAX
                    + " matches; narrow the query or use more hash tags");
        }
        int rows = Math.clamp(BATCH_BYTES / rowBytes, 2, Limits.RESULTS_MAX);
        // Aim at three quarters of a batch, because the matches are not spread evenly.
        int step = (int) Math.max(1, slots / Math.ceilDiv(total, rows * 3 / 4));
        long visited = 0;
        for (int slot = firstSlot; slot < endSlot; slot += step) {
            visited += scan(request.page(0, rows), slot, Math.min(slot + step, endSlot), visitor);
        }
        return visited;
    }

    @Override
    public List<String> tagValues(String attribute) {
        return fanOut.run(new ShardRequest.TagValues(attribute), ShardReplies::decodeTags).stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** Adds up the shards' metrics, so a term counts once for each shard that has it. */
    @Override
    public IndexStatus status() {
        List<IndexStatus> shards = fanOut.run(new ShardRequest.Status(), ShardReplies::decodeStatus);
        return new IndexStatus(
                shards.stream().mapToLong(IndexStatus::documents).sum(),
                shards.stream().map(IndexStatus::sizes).reduce(IndexSizes::plus).orElseThrow(),
                shards.stream().mapToLong(IndexStatus::memoryBytes).sum(),
                shards.stream().anyMatch(IndexStatus::indexing),
                shards.stream().mapToDouble(IndexStatus::indexedFraction).sum() / shards.size(),
                shards.stream().mapToLong(IndexStatus::failures).sum(),
                shards.stream()
                        .flatMap(shard -> shard.recentFailures().stream())
                        .toList());
    }
}
