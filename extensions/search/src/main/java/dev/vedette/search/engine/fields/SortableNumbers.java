package dev.vedette.search.engine.fields;

import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/** Encodes doubles so that the order of the longs or bytes is the numeric order. Both zeros have one encoding. */
public final class SortableNumbers {

    private SortableNumbers() {}

    public static long toLong(double number) {
        return NumericUtils.doubleToSortableLong(number + 0.0);
    }

    /** Overwrites and returns {@code target}, which has eight bytes. */
    public static BytesRef encode(double number, BytesRef target) {
        NumericUtils.longToSortableBytes(toLong(number), target.bytes, target.offset);
        return target;
    }

    public static BytesRef newBuffer() {
        return new BytesRef(new byte[Long.BYTES]);
    }

    public static double decode(BytesRef bytes) {
        return NumericUtils.sortableLongToDouble(NumericUtils.sortableBytesToLong(bytes.bytes, bytes.offset));
    }
}
