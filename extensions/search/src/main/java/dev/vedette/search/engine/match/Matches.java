package dev.vedette.search.engine.match;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Ascending document numbers of one reader, each with a value: a frequency, a score or a distance. Immutable. */
public final class Matches {

    public static final Matches NONE = all(0);

    /** Null if each document's number equals its index. */
    private final int @Nullable [] docs;

    /** Null if every value equals {@link #constant}. */
    private final double @Nullable [] values;

    private final double constant;
    private final int size;

    private Matches(int @Nullable [] docs, double @Nullable [] values, double constant, int size) {
        this.docs = docs;
        this.values = values;
        this.constant = constant;
        this.size = size;
    }

    /** Returns the documents below {@code count} with the value 0, in constant time. */
    public static Matches all(int count) {
        return new Matches(null, null, 0, count);
    }

    public int size() {
        return size;
    }

    public int doc(int index) {
        return docs == null ? index : docs[index];
    }

    public double value(int index) {
        return values == null ? constant : values[index];
    }

    /** Returns the document's index, or -1. */
    public int indexOf(int doc) {
        int index = ceiling(0, doc);
        return index < size && doc(index) == doc ? index : -1;
    }

    /** Returns the first index at or after {@code from} whose document is at least {@code doc}, or the size. */
    int ceiling(int from, int doc) {
        if (docs == null) {
            return Math.min(Math.max(from, doc), size);
        }
        int low = from;
        int high = from;
        for (long step = 1; high < size && docs[high] < doc; step *= 2) {
            low = high + 1;
            high = (int) Math.min(high + step, size);
        }
        int found = Arrays.binarySearch(docs, low, high, doc);
        return found < 0 ? -found - 1 : found;
    }

    Matches withValue(double value) {
        return new Matches(docs, null, value, size);
    }

    Matches times(double factor) {
        if (values == null) {
            return withValue(constant * factor);
        }
        return new Matches(
                docs,
                Arrays.stream(values, 0, size).map(value -> value * factor).toArray(),
                0,
                size);
    }

    Matches filter(IntPredicate keepsDoc) {
        Builder kept = new Builder();
        for (int i = 0; i < size; i++) {
            if (keepsDoc.test(doc(i))) {
                kept.add(doc(i), value(i));
            }
        }
        return kept.build();
    }

    /** Returns the documents that are in both, with the sum of their values. The cost grows with the size of this object. */
    public Matches and(Matches other) {
        Builder both = new Builder();
        int at = 0;
        for (int i = 0; i < size && at < other.size; i++) {
            at = other.ceiling(at, doc(i));
            if (at < other.size && other.doc(at) == doc(i)) {
                both.add(doc(i), value(i) + other.value(at));
            }
        }
        return both.build();
    }

    /** Returns the documents that are not in {@code other}, with the value 0. */
    Matches without(Matches other) {
        Builder rest = new Builder();
        int at = 0;
        for (int i = 0; i < size; i++) {
            at = other.ceiling(at, doc(i));
            if (at == other.size || other.doc(at) != doc(i)) {
                rest.add(doc(i), 0);
            }
        }
        return rest.build();
    }

    /** Collects documents in ascending order. It stores values only once two of them differ. */
    public static final class Builder {

        private int[] docs = new int[8];
        private double @Nullable [] values;
        private double first;
        private int size;

        public void add(int doc, double value) {
            if (size == docs.length) {
                docs = Arrays.copyOf(docs, size * 2);
                values = values == null ? null : Arrays.copyOf(values, docs.length);
            }
            if (size == 0) {
                first = value;
            } else if (values == null && value != first) {
                values = new double[docs.length];
                Arrays.fill(values, 0, size, first);
            }
            if (values != null) {
                values[size] = value;
            }
            docs[size++] = doc;
        }

        public Matches build() {
            return new Matches(docs, values, first, size);
        }
    }
}
