package dev.vedette.search.engine;

import dev.vedette.search.document.Document;
import dev.vedette.search.document.RawDocument;
import dev.vedette.search.engine.fields.DocumentFields;
import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.TermBytes;
import dev.vedette.search.engine.fields.VectorFields;
import dev.vedette.search.engine.storage.CompactingMergePolicy;
import dev.vedette.search.engine.storage.Merges;
import dev.vedette.search.engine.storage.Writers;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.schema.IndexDefinition;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentInfo;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

/** Lucene's writer and its latest reader. Thread: the indexing thread. */
final class LuceneIndex implements Closeable {

    private final IndexDefinition definition;
    private final @Nullable IndexCache cache;
    private final CompactingMergePolicy mergePolicy;
    private final IndexWriter writer;
    private DirectoryReader reader;
    private IndexedDigests digests;
    private VectorFields vectorFields;
    private @Nullable UnconfirmedDocuments unconfirmed;
    private Map<SegmentInfo, IndexSizes.Bytes> fileBytes = Map.of();

    /** Merged segments are freed only after a {@link #refresh}. */
    LuceneIndex(IndexDefinition definition, @Nullable IndexCache cache, Merges merges, MemoryBudget budget)
            throws IOException {
        Writers.silenceLucene();
        this.definition = definition;
        this.cache = cache;
        this.mergePolicy = new CompactingMergePolicy(budget, segment -> cache != null && cache.isBanned(segment));
        this.writer = Writers.open(definition, mergePolicy, merges, budget);
        this.reader = DirectoryReader.open(writer, true, cache != null);
        this.digests = new IndexedDigests(reader);
        this.vectorFields = new VectorFields(reader);
    }

    /** Adds the cached documents to this new index. Each is unconfirmed until {@link #isCurrent} is called for its key. */
    void loadCache(long bytesMax) throws IOException {
        if (cache != null) {
            cache.load(writer, bytesMax);
            refresh().close();
            unconfirmed = reader.numDocs() == 0 ? null : new UnconfirmedDocuments(reader);
        }
    }

    boolean hasUnconfirmed() {
        return unconfirmed != null;
    }

    void removeUnconfirmed() throws IOException {
        try (UnconfirmedDocuments stale = unconfirmed) {
            unconfirmed = null;
            if (stale != null) {
                stale.forEachKey(this::remove);
            }
        }
    }

    /** Returns whether the key's document already has these values. */
    boolean isCurrent(RawDocument document) throws IOException {
        Term key = term(document.key());
        if (unconfirmed != null) {
            unconfirmed.confirm(key);
        }
        return new BytesRef(document.digest()).equals(digests.get(key));
    }

    void put(Document document) throws IOException {
        Term key = term(document.key());
        if (cache != null && digests.get(key) != null) {
            cache.noteRemoval();
        }
        digests.set(key, new BytesRef(document.digest()));
        writer.updateDocument(key, DocumentFields.of(definition, document, vectorFields));
        mergePolicy.countWrite();
        if (cache != null) {
            cache.noteWrite();
        }
    }

    boolean needsRefresh() {
        return vectorFields.isSaturated();
    }

    void remove(byte[] key) throws IOException {
        Term term = term(key);
        if (digests.get(term) != null) {
            digests.set(term, null);
            writer.deleteDocuments(term);
            if (cache != null) {
                cache.noteRemoval();
            }
        }
    }

    /** Call directly after a {@link #refresh}. */
    void eraseDeleted() {
        if (cache != null) {
            cache.eraseDeleted(reader);
        }
    }

    /** Returns a snapshot of all changes so far, which the caller closes. */
    IndexSnapshot refresh() throws IOException {
        DirectoryReader newer = DirectoryReader.openIfChanged(reader, writer);
        if (newer != null) {
            DirectoryReader older = reader;
            reader = newer;
            digests = new IndexedDigests(newer);
            vectorFields = new VectorFields(newer);
            if (cache != null) {
                cache.offer(newer);
            }
            older.decRef();
            measureNewSegments();
        }
        IndexSizes.Bytes bytes = fileBytes.values().stream().reduce(IndexSizes.EMPTY.bytes(), IndexSizes.Bytes::plus);
        return new IndexSnapshot(definition, reader, bytes);
    }

    /** A snapshot cannot do this later, because it may outlive the directory. */
    private void measureNewSegments() throws IOException {
        Map<SegmentInfo, IndexSizes.Bytes> known = fileBytes;
        fileBytes = new HashMap<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            SegmentInfo segment = ((SegmentReader) leaf.reader()).getSegmentInfo().info;
            IndexSizes.Bytes bytes = known.get(segment);
            fileBytes.put(segment, bytes == null ? measure(segment) : bytes);
        }
    }

    private IndexSizes.Bytes measure(SegmentInfo segment) throws IOException {
        long dictionaries = 0;
        long postings = 0;
        long positions = 0;
        long documents = 0;
        long vectors = 0;
        for (String file : segment.files()) {
            long length = writer.getDirectory().fileLength(file);
            switch (IndexFileNames.getExtension(file)) {
                case "tim", "tip" -> dictionaries += length;
                case "doc", "kdd", "kdi" -> postings += length;
                case "pos" -> positions += length;
                case "vec", "vex" -> vectors += length;
                default -> documents += length;
            }
        }
        return new IndexSizes.Bytes(dictionaries, postings, positions, documents, vectors);
    }

    /** Starts merging towards one segment, unless a merge is in progress. */
    void compact() throws IOException {
        writer.maybeMerge();
    }

    long bufferBytes() {
        return writer.ramBytesUsed() + digests.memoryBytes() + vectorFields.memoryBytes();
    }

    /** Returns the live documents' share of the segments, as of the last refresh. */
    long segmentBytes() {
        double bytes = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            SegmentReader segment = (SegmentReader) leaf.reader();
            long total = Objects.requireNonNull(fileBytes.get(segment.getSegmentInfo().info))
                    .total();
            bytes += (double) total * segment.numDocs() / segment.maxDoc();
        }
        return (long) (bytes * documents() / Math.max(1, reader.numDocs()));
    }

    /** As of the last refresh. Unconfirmed documents do not count, so that a stale cache causes no eviction. */
    int documents() {
        return Math.max(0, reader.numDocs() - (unconfirmed == null ? 0 : unconfirmed.count()));
    }

    int segments() {
        return reader.leaves().size();
    }

    /** Aborts the merges and waits for their threads. Open snapshots stay usable. */
    @Override
    public void close() throws IOException {
        if (cache != null) {
            cache.offer(null);
        }
        IOUtils.close(unconfirmed, reader::decRef, writer::rollback, writer.getDirectory());
    }

    private static Term term(byte[] key) {
        return new Term(FieldNames.KEY, TermBytes.of(key));
    }
}
