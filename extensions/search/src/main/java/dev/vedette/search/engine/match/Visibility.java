package dev.vedette.search.engine.match;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.IOException;
import java.util.BitSet;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiBits;
import org.apache.lucene.util.Bits;
import org.jspecify.annotations.Nullable;

/** The documents that one query may return: not deleted, and in one of its hash slots. */
public final class Visibility {

    private final IndexReader reader;
    private final @Nullable Bits live;
    private final BitSet hidden = new BitSet();

    /** The cost grows with the number of foreign documents, not with the size of the index. */
    public Visibility(IndexReader reader, @Nullable BitSet slots, long nowMillis, Progress progress)
            throws IOException {
        this.reader = reader;
        this.live = MultiBits.getLiveDocs(reader);
        if (slots != null) {
            Points.find(reader, FieldNames.SLOT, Points.outside(slots), progress, hidden::set);
        }
    }

    public int count() {
        return reader.numDocs() - (int) hidden.stream().filter(this::isLive).count();
    }

    public Matches filter(Matches matches) {
        return live == null && hidden.isEmpty() ? matches : matches.filter(this::isVisible);
    }

    public boolean isVisible(int doc) {
        return isLive(doc) && !hidden.get(doc);
    }

    /** Returns the visible documents of one segment, or null if all are visible. */
    @Nullable
    Bits of(LeafReaderContext leaf) {
        Bits leafLive = leaf.reader().getLiveDocs();
        if (hidden.isEmpty()) {
            return leafLive;
        }
        return new SegmentBits(leaf, doc -> !hidden.get(doc) && (leafLive == null || leafLive.get(doc - leaf.docBase)));
    }

    private boolean isLive(int doc) {
        return live == null || live.get(doc);
    }
}
