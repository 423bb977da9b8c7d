package dev.vedette.search.cluster;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.RowRequest;
import dev.vedette.search.rows.RowSource;
import dev.vedette.search.rows.ShardQueries;
import dev.vedette.store.extension.ModuleCall;

/** Handles {@code _FT.SHARD index request}, which {@link ClusterRowSource} sends to each shard. */
public final class ShardHandler {

    static final String COMMAND = "_FT.SHARD";

    /** The sender retries, because an FT.ALTER may be in progress. */
    static final String OTHER_DEFINITION =
            "TRYAGAIN it has another definition of the index" + ShardErrors.DIFFERENCE_REMEDY;

    private ShardHandler() {}

    /** Replies with one bulk string in the format of {@link ShardReplies}. */
    public static void serve(ModuleCall call, ShardQueries queries) {
        if (call.argc() != 3) {
            throw Decoder.invalid();
        }
        ShardRequest request = ShardRequest.decode(call.args().bytes(2));
        boolean onlyStatus = request.operation() instanceof ShardRequest.Status;
        queries.run(call, call.args().text(1), request.slots(), request.timeoutMillis(), onlyStatus, source -> {
            byte[] reply = execute(request, source);
            return out -> out.bulk(reply);
        });
    }

    private static byte[] execute(ShardRequest request, RowSource source) {
        if (!request.definition().matches(source.definition())) {
            throw new SearchException(OTHER_DEFINITION);
        }
        return switch (request.operation()) {
            case ShardRequest.Fetch(RowRequest rows) -> ShardReplies.encodeRows(source.fetch(rows));
            case ShardRequest.TagValues(String attribute) -> ShardReplies.encodeTags(source.tagValues(attribute));
            case ShardRequest.Status _ -> ShardReplies.encodeStatus(source.status());
        };
    }
}
