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
import org.apache.lucene.util.IOSupplier;
import org.jspecify.annotations.Nullable;

/** Holds one reference to a Lucene reader. Closing it during a query is safe: the query has its own reference. */
final class ReaderSnapshot implements IndexSnapshot {

    private final IndexDefinition definition;
    private final IndexReader reader;
    private final IndexSizes.Bytes bytes;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Adds a reference to the reader, which must be open. */
    ReaderSnapshot(IndexDefinition definition, IndexReader reader, IndexSizes.Bytes bytes) {
        this.definition = definition;
        this.reader = reader;
        this.bytes = bytes;
        reader.incRef();
    }

    /** Returns a snapshot of the same point that is closed separately. This one must be open. */
    ReaderSnapshot share() {
        return new ReaderSnapshot(definition, reader, bytes);
    }

    @Override
    public Hits search(HitRequest request) {
        return query(
                request.deadline(), searcher -> new Search(definition, searcher, request, request.count() > 0).run());
    }

    @Override
    public long scan(HitRequest request, boolean scored, List<Attribute> columns, Consumer<List<Match>> batches) {
        return query(
                request.deadline(),
                searcher -> new Search(definition, searcher, request, scored).scan(columns, batches));
    }

    @Override
    public List<String> tagValues(Attribute field, @Nullable BitSet slots) {
        return query(unlimited(), searcher -> new Dictionary(searcher).values(field, Slots.filter(searcher, slots)));
    }

    @Override
    public long liveDocuments(@Nullable BitSet slots) {
        return query(unlimited(), searcher -> searcher.count(Slots.filter(searcher, slots)));
    }

    @Override
    public IndexSizes sizes() {
        return read(() -> new IndexSizes(
                reader.maxDoc(),
                sum(Attribute.Text.class, Terms::size),
                sum(Attribute.Text.class, Terms::getSumDocFreq) + sum(Attribute.Tag.class, Terms::getSumDocFreq),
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
        return read(() -> {
            try (Searcher searcher = new Searcher(reader, deadline)) {
                return search.apply(searcher);
            }
        });
    }

    private <T> T read(IOSupplier<T> reading) {
        if (closed.get() || !reader.tryIncRef()) {
            throw new SearchException("The snapshot of index " + definition.name() + " is closed");
        }
        try {
            return reading.get();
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
