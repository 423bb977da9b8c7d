package dev.vedette.search.cluster;

import dev.vedette.search.engine.IndexSizes;
import dev.vedette.search.limits.Deadline;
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

    private final IndexDefinition definition;
    private final Deadline deadline;
    private final FanOut fanOut;

    public ClusterRowSource(ExtensionHost host, IndexDefinition definition, Deadline deadline) {
        this.definition = definition;
        this.deadline = deadline;
        fanOut = new FanOut(host, definition, deadline);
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
        return merge.merge(fanOut.run(new ShardRequest.Fetch(merge.shardRequest()), ShardReplies::decodeRows));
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
