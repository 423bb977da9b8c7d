package dev.vedette.search.engine.match;

import dev.vedette.search.limits.Deadline;
import dev.vedette.search.limits.Progress;
import dev.vedette.search.limits.QueryMemory;
import java.io.IOException;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.FilteredDocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.apache.lucene.search.similarities.RawTFSimilarity;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/** Runs the Lucene queries of one request, within its deadline and its memory. It changes none of Lucene's JVM-wide settings. */
public final class Searcher extends IndexSearcher implements AutoCloseable {

    /** The buffers that one term needs while a segment is searched. */
    static final int TERM_BYTES = 4096;

    private static final int UNCHECKED_CLAUSES_MAX = 32;

    private final Progress progress;
    private final QueryMemory memory;
    private long reservedBytes;
    private int clauses;

    public Searcher(IndexReader reader, Deadline deadline) {
        super(reader);
        progress = new Progress(deadline);
        memory = deadline.memory();
        setQueryCache(null);
        // Scoring adds up a word's frequencies in all attributes before it applies the formula.
        setSimilarity(new RawTFSimilarity());
        setTimeout(() -> {
            progress.check();
            return false;
        });
    }

    /** Our queries need no rewriting, which would apply Lucene's JVM-wide clause limit to the whole tree. */
    @Override
    public Query rewrite(Query query) {
        return query;
    }

    public Progress progress() {
        return progress;
    }

    /** Makes the clauses of a large query check the deadline. Lucene does not while it advances to the next match. */
    Query interruptible(Query clause) {
        if (++clauses <= UNCHECKED_CLAUSES_MAX) {
            return clause;
        }
        Query checking = new SegmentQuery(leaf ->
                new FilteredDocIdSetIterator(DocIdSetIterator.all(leaf.reader().maxDoc())) {
                    @Override
                    protected boolean match(int doc) {
                        progress.step();
                        return true;
                    }
                });
        return Clauses.with(clause, BooleanClause.Occur.FILTER, checking);
    }

    /** Charges working memory to the query until this searcher is closed. */
    public void reserve(long bytes) {
        memory.take(bytes);
        reservedBytes += bytes;
    }

    /** Reserves the memory in which Lucene collects this many documents: an array if they are few, or else a bit set. */
    void reserveDocuments(long count) {
        reserve(Math.min(count * Long.BYTES, getIndexReader().maxDoc() / Byte.SIZE));
    }

    /** Returns the live documents of one segment that match. */
    FixedBitSet matches(Query query, LeafReaderContext leaf) throws IOException {
        FixedBitSet found = new FixedBitSet(leaf.reader().maxDoc());
        ScorerSupplier scorer = unscored(query).scorerSupplier(leaf);
        if (scorer != null) {
            found.or(scorer.get(Long.MAX_VALUE).iterator());
        }
        Bits live = leaf.reader().getLiveDocs();
        if (live != null) {
            live.applyMask(found, 0);
        }
        return found;
    }

    Weight unscored(Query query) throws IOException {
        progress.check();
        return createWeight(query, ScoreMode.COMPLETE_NO_SCORES, 1);
    }

    @Override
    public void close() {
        memory.giveBack(reservedBytes);
    }
}
