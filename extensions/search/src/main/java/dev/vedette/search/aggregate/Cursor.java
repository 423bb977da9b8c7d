package dev.vedette.search.aggregate;

import dev.vedette.search.aggregate.Aggregation.CursorOptions;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ReplyWriter;

/** A position in the finished rows of an aggregation. Thread: the event loop. */
final class Cursor {

    private final IndexDefinition index;
    private final String requestedName;
    private final Result result;
    private final long idleMillisMax;
    private int pageRows;
    private int position;
    private long expireAtMillis;

    /** @param requestedName the index or alias that FT.AGGREGATE named */
    Cursor(IndexDefinition index, String requestedName, Result result, CursorOptions options) {
        this.index = index;
        this.requestedName = requestedName;
        this.result = result;
        idleMillisMax = options.idleMillisMax();
        pageRows = options.count();
    }

    IndexDefinition index() {
        return index;
    }

    boolean belongsTo(String indexOrAlias) {
        return indexOrAlias.equals(requestedName) || indexOrAlias.equals(index.name());
    }

    long bytes() {
        return result.bytes();
    }

    boolean hasExpired(long nowMillis) {
        return nowMillis > expireAtMillis;
    }

    void setPageRows(int rows) {
        pageRows = rows;
    }

    /** As in Redis, a full page is never the last, even if no rows follow it. */
    boolean isAtLastPage() {
        return result.rows().size() - position < pageRows;
    }

    /** Writes the next page and the ID, and restarts the idle time. */
    void writePage(ReplyWriter out, long id, long nowMillis) {
        int from = position;
        position += Math.min(pageRows, result.rows().size() - from);
        expireAtMillis = nowMillis + idleMillisMax;
        out.array(2);
        result.write(out, from, position);
        out.integer(id);
    }
}
