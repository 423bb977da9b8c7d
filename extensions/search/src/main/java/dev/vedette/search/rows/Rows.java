package dev.vedette.search.rows;

import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The documents that a {@link RowRequest} has selected, in order.
 *
 * @param total the exact number of matches, regardless of the offset and the count
 */
public record Rows(long total, List<Row> rows) {

    /**
     * @param sortValue a Double or a String; null without a value or an order
     * @param fields the loaded properties that exist, as FT.SEARCH returns them. Names have one byte per char.
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or modified
    public record Row(
            byte[] key,
            double score,
            @Nullable Object sortValue,
            Map<String, Double> distances,
            SequencedMap<String, byte[]> fields) {

        private static final int ROW_BYTES = 200;
        private static final int FIELD_BYTES = 120;

        /** Returns the estimated heap size. */
        public long bytes() {
            long bytes = ROW_BYTES + key.length + (sortValue instanceof String text ? 2L * text.length() : 0);
            for (Map.Entry<String, byte[]> field : fields.entrySet()) {
                bytes += fieldBytes(field.getKey(), field.getValue());
            }
            return bytes;
        }

        public static long fieldBytes(String name, byte[] value) {
            return (long) FIELD_BYTES + name.length() + value.length;
        }
    }
}
