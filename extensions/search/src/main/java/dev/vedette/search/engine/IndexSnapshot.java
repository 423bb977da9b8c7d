package dev.vedette.search.engine;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.match.Dictionary;
import dev.vedette.search.engine.match.Searcher;
import dev.vedette.search.engine.match.Slots;
import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Terms;
import org.apache.lucene.util.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * An index at one point in time: one reference to a Lucene reader. Its methods block, may run on any thread, and throw
 * {@link SearchException}. Closing it during a query is safe: the query has its own reference.
 */
public final class IndexSnapshot implements AutoCloseable {

    private final IndexDefinition definition;
    private final IndexReader reader;
    private final IndexSizes.Bytes bytes;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Adds a reference to the reader, which must be open. */
    IndexSnapshot(IndexDefinition definition, IndexReader reader, IndexSizes.Bytes bytes) {
        this.definition = definition;
        this.reader = reader;
        this.bytes = bytes;
        reader.incRef();
    }

    /** Returns a snapshot of the same point that is closed separately. This one must be open. */
    IndexSnapshot share() {
        return new IndexSnapshot(definition, reader, bytes);
    }

    public Hits search(HitRequest request) {
        return query(
                request.deadline(), searcher -> new Search(definition, searcher, request, request.count() > 0).run());
    }

    /**
     * Passes all matches to the consumer, in small batches and in no particular order, and returns their number. Ignores the
     * request's order and count.
     *
     * @param columns NUMERIC or SORTABLE attributes
     */
    public long scan(HitRequest request, List<Attribute> columns, Consumer<List<Match>> batches) {
        return query(
                request.deadline(), searcher -> new Search(definition, searcher, request, true).scan(columns, batches));
    }

    /** Returns the distinct tags of the live documents, sorted. See {@link HitRequest} for the parameters. */
    public List<String> tagValues(Attribute field, @Nullable BitSet slots) {
        return query(unlimited(), searcher -> new Dictionary(searcher).values(field, Slots.filter(searcher, slots)));
    }

    public long liveDocuments(@Nullable BitSet slots) {
        return query(unlimited(), searcher -> searcher.count(Slots.filter(searcher, slots)));
    }

    long vectorBytes() {
        return bytes.vectors();
    }

    public IndexSizes sizes() {
        return query(
                unlimited(),
                _ -> new IndexSizes(
                        reader.maxDoc(),
                        sum(Attribute.Text.class, Terms::size),
                        sum(Attribute.Text.class, Terms::getSumDocFreq)
                                + sum(Attribute.Tag.class, Terms::getSumDocFreq),
                        sum(Attribute.Text.class, Terms::getSumTotalTermFreq),
                        bytes));
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }

    private long sum(Class<? extends Attribute.Type> type, IOFunction<Terms, Long> statistic) throws IOException {
        long sum = 0;
        for (Attribute attribute : definition.attributes()) {
            for (LeafReaderContext leaf : reader.leaves()) {
                Terms terms =
                        type.isInstance(attribute.type()) ? leaf.reader().terms(FieldNames.indexed(attribute)) : null;
                sum += terms == null ? 0 : statistic.apply(terms);
            }
        }
        return sum;
    }

    private <T> T query(Deadline deadline, IOFunction<Searcher, T> search) {
        if (closed.get() || !reader.tryIncRef()) {
            throw new SearchException("The snapshot of index " + definition.name() + " is closed");
        }
        try (Searcher searcher = new Searcher(reader, deadline)) {
            return search.apply(searcher);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            release();
        }
    }

    private void release() {
        try {
            reader.decRef();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Deadline unlimited() {
        return Deadline.afterMillis(0, () -> true);
    }
}
