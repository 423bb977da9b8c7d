package dev.vedette.search.rows;

import dev.vedette.store.extension.ModuleCall;
import java.util.BitSet;

/** Runs one shard's part of a query in cluster mode. */
public interface ShardQueries {

    /**
     * Like {@link QueryRunner#run}, for the keys of these slots in this server. Replies with TRYAGAIN unless the server has all
     * of them at the query's point in time.
     *
     * @param onlyStatus whether the query needs only {@link RowSource#status}, and so does not wait for the initial scan
     */
    void run(
            ModuleCall call,
            String index,
            BitSet slots,
            long timeoutMillis,
            boolean onlyStatus,
            QueryRunner.Query query);
}
