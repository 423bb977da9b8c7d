package dev.vedette.search.engine.fields;

import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/** Encodes doubles so that the order of the longs or bytes is the numeric order. Both zeros have one encoding. */
public final class SortableNumbers {

    private SortableNumbers() {}

    public static long toLong(double number) {
        return NumericUtils.doubleToSortableLong(number + 0.0);
    }

    static BytesRef encode(double number) {
        byte[] bytes = new byte[Long.BYTES];
        NumericUtils.longToSortableBytes(toLong(number), bytes, 0);
        return new BytesRef(bytes);
    }

    public static double decode(BytesRef bytes) {
        return NumericUtils.sortableLongToDouble(NumericUtils.sortableBytesToLong(bytes.bytes, bytes.offset));
    }
}
