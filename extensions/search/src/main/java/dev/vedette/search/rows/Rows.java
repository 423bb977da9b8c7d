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
            SequencedMap<String, byte[]> fields) {}
}
