package dev.vedette.search.engine;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiBits;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOConsumer;

/** The documents from a cache whose keys have not been seen in the keyspace. Not thread-safe. */
final class UnconfirmedDocuments implements Closeable {

    private final IndexReader reader;
    private final BitSet confirmed = new BitSet();

    /** Adds a reference to the reader. */
    UnconfirmedDocuments(IndexReader reader) {
        this.reader = reader;
        reader.incRef();
    }

    void confirm(Term key) throws IOException {
        int doc = IndexedDigests.find(reader, key);
        if (doc >= 0) {
            confirmed.set(doc);
        }
    }

    int count() {
        return reader.numDocs() - confirmed.cardinality();
    }

    void forEachKey(IOConsumer<byte[]> action) throws IOException {
        BinaryDocValues keys = MultiDocValues.getBinaryValues(reader, FieldNames.KEY);
        Bits live = MultiBits.getLiveDocs(reader);
        for (int doc = confirmed.nextClearBit(0); doc < reader.maxDoc(); doc = confirmed.nextClearBit(doc + 1)) {
            if ((live == null || live.get(doc)) && keys.advanceExact(doc)) {
                action.accept(BytesRef.deepCopyOf(keys.binaryValue()).bytes);
            }
        }
    }

    @Override
    public void close() throws IOException {
        reader.decRef();
    }
}
