package dev.vedette.search.engine.match;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.DoubleBinaryOperator;

/**
 * Unites many sets of matches like a merge sort, so that only a logarithmic number of them is in memory. The order in which values
 * are combined depends only on the order of the calls, so equal documents get equal scores.
 */
final class Union {

    private final Deque<Matches> runs = new ArrayDeque<>();
    private final DoubleBinaryOperator combine;
    private int added;

    /** Sums the values. */
    Union() {
        this(Double::sum);
    }

    Union(DoubleBinaryOperator combine) {
        this.combine = combine;
    }

    void add(Matches matches) {
        Matches run = matches;
        for (int carries = Integer.numberOfTrailingZeros(++added); carries > 0; carries--) {
            run = merge(runs.pop(), run);
        }
        runs.push(run);
    }

    Matches result() {
        Matches result = Matches.NONE;
        for (Matches run : runs) {
            result = merge(run, result);
        }
        return result;
    }

    private Matches merge(Matches a, Matches b) {
        if (a.size() == 0 || b.size() == 0) {
            return a.size() == 0 ? b : a;
        }
        Matches.Builder merged = new Matches.Builder();
        int i = 0;
        int j = 0;
        while (i < a.size() || j < b.size()) {
            int left = i < a.size() ? a.doc(i) : Integer.MAX_VALUE;
            int right = j < b.size() ? b.doc(j) : Integer.MAX_VALUE;
            if (left == right) {
                merged.add(left, combine.applyAsDouble(a.value(i++), b.value(j++)));
            } else if (left < right) {
                merged.add(left, a.value(i++));
            } else {
                merged.add(right, b.value(j++));
            }
        }
        return merged.build();
    }
}
