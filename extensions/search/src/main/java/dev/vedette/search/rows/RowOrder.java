package dev.vedette.search.rows;

import dev.vedette.search.rows.Rows.Row;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The order of rows, which equals that of an index's hits. Rows without a sort value come last, and the key breaks ties. */
public final class RowOrder {

    private RowOrder() {}

    public static Comparator<Row> comparator(RowRequest request) {
        Comparator<Row> order = request.sortBy() == null
                ? (a, b) -> Double.compare(b.score(), a.score())
                : (a, b) -> compare(a.sortValue(), b.sortValue(), request.ascending());
        return order.thenComparing(Row::key, Arrays::compareUnsigned);
    }

    private static int compare(@Nullable Object a, @Nullable Object b, boolean ascending) {
        if (a == null || b == null) {
            return Boolean.compare(a == null, b == null);
        }
        int order = a instanceof Double x && b instanceof Double y
                ? Double.compare(x, y)
                : compareCodePoints(a.toString(), b.toString());
        return ascending ? order : -order;
    }

    /** Unlike {@link String#compareTo}, this is the order of the UTF-8 bytes. */
    private static int compareCodePoints(String a, String b) {
        int common = Math.min(a.length(), b.length());
        for (int i = 0; i < common; i++) {
            if (a.charAt(i) != b.charAt(i)) {
                return Integer.compare(a.codePointAt(i), b.codePointAt(i));
            }
        }
        return Integer.compare(a.length(), b.length());
    }
}
