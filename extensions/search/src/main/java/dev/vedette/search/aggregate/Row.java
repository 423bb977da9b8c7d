package dev.vedette.search.aggregate;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row on its way through the steps. Matches arrive in any order, so the rank and the key make the result deterministic.
 *
 * @param rank the position after a sort; before that, the distance of KNN or the negated score
 * @param key the document's key. A group has the rank and the key of its first row.
 * @param properties each is one of the {@link Values}, or {@link Matches}
 */
@SuppressWarnings("ArrayRecordComponent") // compared only by ORDER, and never modified
record Row(double rank, byte[] key, Map<String, Object> properties) {

    static final Comparator<Row> ORDER = (a, b) -> a.compareTo(b, true);

    // Estimates of the objects' overhead.
    private static final int ROW_BYTES = 160;
    private static final int PROPERTY_BYTES = 48;
    private static final int VALUE_BYTES = 48;

    /** A JSON path from dialect 3 on. Steps compute with its first value, and the reply has the text of all. */
    record Matches(Object first, String text) {}

    /** Returns the value to compute with, or null if the property is missing. */
    @Nullable
    Object value(String name) {
        Object value = properties.get(name);
        return value instanceof Matches matches ? matches.first() : value;
    }

    int compareTo(Row other, boolean keysAscend) {
        int order = Double.compare(rank, other.rank);
        return order != 0 ? order : (keysAscend ? 1 : -1) * Arrays.compareUnsigned(key, other.key);
    }

    /** Counts shared names and values in full, because each occurrence takes that space in the reply. */
    long bytes() {
        long bytes = (long) ROW_BYTES + key.length;
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            bytes += property.getKey().length() + entryBytes(property.getValue());
        }
        return bytes;
    }

    /** Returns the estimated heap size of a value in a collection. */
    static long entryBytes(Object value) {
        long content = switch (value) {
            case byte[] bytes -> bytes.length;
            case String text -> text.length();
            case Matches matches -> entryBytes(matches.first()) + matches.text().length();
            case List<?> list -> list.stream().mapToLong(Row::entryBytes).sum();
            default -> 0;
        };
        return PROPERTY_BYTES + VALUE_BYTES + content;
    }
}
