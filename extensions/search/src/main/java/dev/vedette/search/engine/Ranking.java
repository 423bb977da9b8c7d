package dev.vedette.search.engine;

import dev.vedette.search.engine.fields.FieldNames;
import dev.vedette.search.engine.fields.SortableNumbers;
import dev.vedette.search.engine.match.Matches;
import dev.vedette.search.engine.match.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiDocValues;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Selects the first matches by a sort value, and then by key. Matches without a value come last. */
final class Ranking {

    /** Returns the sort value of the match at an index. Indexes ascend, and each call may overwrite the previous result. */
    interface Values {
        @Nullable
        BytesRef at(int index) throws IOException;
    }

    /** @param index the position in the matches */
    record Entry(int index, @Nullable BytesRef value, BytesRef key) {}

    private final IndexReader reader;
    private final Matches matches;
    private final Progress progress;

    Ranking(IndexReader reader, Matches matches, Progress progress) {
        this.reader = reader;
        this.matches = matches;
        this.progress = progress;
    }

    Values scores() {
        BytesRef buffer = SortableNumbers.newBuffer();
        return index -> SortableNumbers.encode(matches.value(index), buffer);
    }

    Values distances(Matches distances) {
        BytesRef buffer = SortableNumbers.newBuffer();
        return index -> {
            int at = distances.indexOf(matches.doc(index));
            return at < 0 ? null : SortableNumbers.encode(distances.value(at), buffer);
        };
    }

    Values field(String name) throws IOException {
        BinaryDocValues values = MultiDocValues.getBinaryValues(reader, name);
        return index -> values != null && values.advanceExact(matches.doc(index)) ? values.binaryValue() : null;
    }

    List<Entry> first(int count, Values values, boolean ascending) throws IOException {
        if (count == 0 || matches.size() == 0) {
            return List.of();
        }
        Comparator<Entry> order = (a, b) -> {
            progress.step();
            int byValue = compare(a.value(), b.value(), ascending);
            return byValue != 0 ? byValue : a.key().compareTo(b.key());
        };
        PriorityQueue<Entry> best = new PriorityQueue<>(order.reversed());
        Values keys = field(FieldNames.KEY);
        for (int i = 0; i < matches.size(); i++) {
            progress.step();
            BytesRef value = values.at(i);
            Entry worst = best.size() < count ? null : best.peek();
            int byValue = worst == null ? -1 : compare(value, worst.value(), ascending);
            BytesRef key = byValue > 0 ? null : keys.at(i);
            if (key == null || worst != null && byValue == 0 && key.compareTo(worst.key()) > 0) {
                continue;
            } else if (worst != null) {
                best.remove();
            }
            best.add(new Entry(i, value == null ? null : BytesRef.deepCopyOf(value), BytesRef.deepCopyOf(key)));
        }
        List<Entry> entries = new ArrayList<>(best);
        entries.sort(order);
        return entries;
    }

    private static int compare(@Nullable BytesRef a, @Nullable BytesRef b, boolean ascending) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null);
        }
        return ascending ? a.compareTo(b) : b.compareTo(a);
    }
}
