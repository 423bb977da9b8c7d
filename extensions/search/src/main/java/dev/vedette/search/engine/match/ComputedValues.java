package dev.vedette.search.engine.match;

import java.io.IOException;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DoubleValues;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.IndexSearcher;
import org.jspecify.annotations.Nullable;

/** A number that is computed for each document on demand, such as a score or a distance. */
final class ComputedValues extends DoubleValuesSource {

    interface PerSegment {
        PerDocument open(LeafReader segment, DoubleValues scores) throws IOException;
    }

    interface PerDocument {
        /** Returns NaN if the document has no value. The documents ascend. */
        double compute(int doc) throws IOException;
    }

    private final boolean needsScores;
    private final PerSegment function;

    ComputedValues(boolean needsScores, PerSegment function) {
        this.needsScores = needsScores;
        this.function = function;
    }

    @Override
    public DoubleValues getValues(LeafReaderContext leaf, DoubleValues scores) throws IOException {
        PerDocument values = function.open(leaf.reader(), scores);
        return new DoubleValues() {
            private int current = -1;
            private double value;

            @Override
            public boolean advanceExact(int doc) throws IOException {
                if (doc != current) {
                    current = doc;
                    value = values.compute(doc);
                }
                return !Double.isNaN(value);
            }

            @Override
            public double doubleValue() {
                return value;
            }
        };
    }

    @Override
    public boolean needsScores() {
        return needsScores;
    }

    @Override
    public DoubleValuesSource rewrite(IndexSearcher searcher) {
        return this;
    }

    @Override
    public boolean isCacheable(LeafReaderContext leaf) {
        return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return "computed";
    }
}
