package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

record SortKey(String property, boolean ascending) {

    /** As in Redis, ties follow the direction of the last key. */
    static int compare(List<SortKey> keys, Row a, Row b) {
        for (SortKey key : keys) {
            int order = key.compare(a.value(key.property), b.value(key.property));
            if (order != 0) {
                return order;
            }
        }
        return a.compareTo(b, keys.isEmpty() || keys.getLast().ascending);
    }

    /** A missing value comes last in both directions, but the null value is the least. */
    int compare(@Nullable Object a, @Nullable Object b) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null);
        }
        return ascending ? Values.compare(a, b) : Values.compare(b, a);
    }
}
