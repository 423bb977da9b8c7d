package dev.vedette.search.index;

import dev.vedette.search.document.Projection;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.QueryMemory;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.RowRequest.Load;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.syntax.ByteText;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Fills rows with the content that their keys had when the query started. It reads on the event loop, in short slices. */
final class ContentLoader {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);
    private static final int ROW_BYTES = 200;
    private static final int FIELD_BYTES = 120;

    /** The properties to load; see {@code RowRequest}. */
    record Selection(boolean all, List<Load> loads, int dialect) {}

    private final ExtensionHost host;
    private final IndexDefinition definition;
    private final KeyView view;
    private final long nowMillis;
    private final QueryMemory memory;
    private final boolean onLoop;
    private boolean closed;

    /** @param onLoop whether {@link #load} is called on the event loop too */
    ContentLoader(ExtensionHost host, IndexDefinition definition, long nowMillis, QueryMemory memory, boolean onLoop) {
        this.host = host;
        this.definition = definition;
        this.nowMillis = nowMillis;
        this.memory = memory;
        this.onLoop = onLoop;
        view = host.openView();
    }

    /** Blocks until the rows' fields are filled. */
    void load(List<Row> rows, Selection selection, Deadline deadline) {
        if (rows.isEmpty() || !selection.all() && selection.loads().isEmpty()) {
            return;
        }
        Iterator<Row> rest = rows.iterator();
        if (onLoop) {
            while (!fillSlice(rest, selection)) {
                deadline.check();
            }
        } else {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            fillLater(rest, selection, done);
            Waits.await(done, deadline);
        }
    }

    private void fillLater(Iterator<Row> rest, Selection selection, CompletableFuture<Boolean> done) {
        host.later(() -> {
            try {
                if (closed || fillSlice(rest, selection)) {
                    done.complete(true);
                } else {
                    fillLater(rest, selection, done);
                }
            } catch (RuntimeException failure) {
                done.completeExceptionally(failure);
            }
        });
    }

    /** Returns true once no row is left. */
    private boolean fillSlice(Iterator<Row> rest, Selection selection) {
        if (!view.isValid()) {
            throw new SearchException("TRYAGAIN The keys were replaced, or too many of them changed, during the query");
        }
        long start = System.nanoTime();
        while (rest.hasNext() && System.nanoTime() - start < SLICE_NANOS) {
            fill(rest.next(), selection);
        }
        return !rest.hasNext();
    }

    private void fill(Row row, Selection selection) {
        KeyContent content = view.read(row.key());
        if (content == null) {
            throw new IllegalStateException("the index has a key that the keyspace lacks");
        }
        memory.take(ROW_BYTES);
        JsonDocument json = content.json();
        if (selection.all() && json != null) {
            put(row, "$", wholeText(json));
        } else if (selection.all()) {
            content.forEachField(nowMillis, (name, value) -> put(row, ByteText.of(name), value));
        }
        for (Load load : selection.loads()) {
            byte[] value = Projection.load(definition, content, load.source(), selection.dialect(), nowMillis);
            if (value != null) {
                put(row, ByteText.encode(load.name()), value);
            }
        }
    }

    private static byte[] wholeText(JsonDocument json) {
        try {
            return json.select("$").getFirst();
        } catch (IllegalArgumentException tooLarge) {
            throw new SearchException("Cannot return a document: " + tooLarge.getMessage());
        }
    }

    private void put(Row row, String name, byte[] value) {
        memory.take((long) FIELD_BYTES + name.length() + value.length);
        row.fields().put(name, value);
    }

    /** Thread: the event loop. */
    void close() {
        closed = true;
        view.close();
    }
}
