package dev.vedette.search.aggregate;

import dev.vedette.search.expression.Values;
import java.util.Map;

record SortKey(String property, boolean ascending) {

    Object valueIn(Map<String, Object> row) {
        return row.getOrDefault(property, Values.NULL);
    }

    /** Null comes last in both directions. */
    int compare(Object a, Object b) {
        boolean reversed = !ascending && !Values.isNull(a) && !Values.isNull(b);
        return reversed ? Values.compare(b, a) : Values.compare(a, b);
    }
}
