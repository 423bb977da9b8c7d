package dev.vedette.search.index;

import dev.vedette.search.document.Projection;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.rows.RowRequest.Load;
import dev.vedette.search.rows.Rows.Row;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.JsonDocument;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.KeyView;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Fills rows with the content that their keys had when the query started. It reads on the event loop, in short slices. */
final class ContentLoader {

    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

    /** The properties to load; see {@code RowRequest}. */
    record Selection(boolean all, List<Load> loads, int dialect) {}

    private final ExtensionHost host;
    private final IndexDefinition definition;
    private final KeyView view;
    private final long nowMillis;
    private final Deadline deadline;
    private final boolean onLoop;
    private long sliceBytes;
    private boolean closed;

    /** @param onLoop whether {@link #load} is called on the event loop too */
    ContentLoader(ExtensionHost host, IndexDefinition definition, long nowMillis, Deadline deadline, boolean onLoop) {
        this.host = host;
        this.definition = definition;
        this.nowMillis = nowMillis;
        this.deadline = deadline;
        this.onLoop = onLoop;
        view = host.openView();
    }

    /** Blocks until the rows' fields are filled. Their memory stays taken until the query ends. */
    void load(List<Row> rows, Selection selection) {
        for (int done = 0; done < rows.size(); ) {
            done += awaitSlice(rows.subList(done, rows.size()), selection);
        }
    }

    /** Fills the rows and passes them to the consumer in order. A row has its fields only during that call. */
    void stream(List<Row> rows, Selection selection, Consumer<Row> consumer) {
        for (int done = 0; done < rows.size(); ) {
            sliceBytes = 0;
            int filled = awaitSlice(rows.subList(done, rows.size()), selection);
            for (Row row : rows.subList(done, done + filled)) {
                consumer.accept(row);
                row.fields().clear();
            }
            deadline.memory().giveBack(sliceBytes);
            done += filled;
        }
    }

    /** Fills the first rows, and returns their number. */
    private int awaitSlice(List<Row> rows, Selection selection) {
        if (!selection.all() && selection.loads().isEmpty()) {
            return rows.size();
        }
        deadline.check();
        return onLoop
                ? fillSlice(rows, selection)
                : deadline.await(CompletableFuture.supplyAsync(() -> fillSlice(rows, selection), host::later));
    }

    private int fillSlice(List<Row> rows, Selection selection) {
        if (closed || !view.isValid()) {
            throw new SearchException("TRYAGAIN The keys were replaced, or too many of them changed, during the query");
        }
        long start = System.nanoTime();
        int filled = 0;
        do {
            fill(rows.get(filled++), selection);
        } while (filled < rows.size() && System.nanoTime() - start < SLICE_NANOS);
        return filled;
    }

    private void fill(Row row, Selection selection) {
        KeyContent content = view.read(row.key());
        if (content == null) {
            throw new IllegalStateException("the index has a key that the keyspace lacks");
        }
        JsonDocument json = content.json();
        if (selection.all() && json != null) {
            put(row, "$", Projection.whole(json, selection.dialect()));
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

    private void put(Row row, String name, byte[] value) {
        long bytes = Row.fieldBytes(name, value);
        deadline.memory().take(bytes);
        sliceBytes += bytes;
        row.fields().put(name, value);
    }

    /** Thread: the event loop. */
    void close() {
        closed = true;
        view.close();
    }
}
