package dev.vedette.array;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;

/** The ARINFO command. Arrays have no slices here, so those fields describe how Redis would store the elements by default. */
final class ArrayInfo {

    private static final int SLICE_SIZE = Division.SLICES.width();
    private static final int SLICES_PER_BLOCK = Division.BLOCKS.width() / SLICE_SIZE;
    private static final int SPARSE_ELEMENTS_MAX = 10;
    private static final int CAPACITY_MIN = 4;
    private static final int FIELDS = 7;
    private static final int FULL_FIELDS = 12;

    private long denseSlices;
    private long denseElements;
    private long denseCapacity;
    private long sparseSlices;
    private long sparseCapacity;

    /** Visits every slice, for the fields of FULL. */
    private ArrayInfo(ArrayValue array) {
        for (Cursor cursor = array.between(0, ArrayValue.INDEX_MAX); cursor.next(); ) {
            long first = cursor.index();
            long end = (first | SLICE_SIZE - 1) + 1;
            long last = end == 0 ? ArrayValue.INDEX_MAX : end - 1;
            addSlice(array, first, last);
            if (end == 0) {
                break;
            }
            cursor = array.between(end, ArrayValue.INDEX_MAX);
        }
    }

    private void addSlice(ArrayValue array, long first, long last) {
        int elements = 0;
        long span = 0;
        for (Leaf leaf : array.leaves.subList(array.leafOf(first), array.leafOf(last) + 1)) {
            int end = leaf.rank(last + 1);
            elements += end - leaf.rank(first);
            span = leaf.index(end - 1) - first + 1;
        }
        if (elements > SPARSE_ELEMENTS_MAX) {
            denseSlices++;
            denseElements += elements;
            denseCapacity += powerOfTwo(span);
        } else {
            sparseSlices++;
            sparseCapacity += Math.max(CAPACITY_MIN, powerOfTwo(elements));
        }
    }

    private static long powerOfTwo(long least) {
        return Long.highestOneBit(2 * least - 1);
    }

    static void run(ModuleCall call) {
        boolean full = call.argc() == 3 && call.args().is(2, "full");
        if (call.argc() > 2 && !full) {
            call.fail(Errors.SYNTAX);
        }
        ArrayValue array = ArrayCalls.read(call);
        if (array.size() == 0) {
            ArrayCalls.failOnce(call, Errors.NO_SUCH_KEY);
        } else {
            reply(call.out(), array, full);
        }
    }

    private static void reply(ReplyWriter out, ArrayValue array, boolean full) {
        long blocks = array.blocks();
        long directory = Long.divideUnsigned(array.length() - 1, SLICE_SIZE) + 1;
        boolean hasBlocks = directory > SLICES_PER_BLOCK;
        out.map(full ? FULL_FIELDS : FIELDS);
        field(out, "count", array.size());
        field(out, "len", array.length());
        field(out, "next-insert-index", WriteHandlers.fits(array.position, 1) ? array.position : 0);
        field(out, "slices", array.slices());
        field(out, "directory-size", hasBlocks ? Math.max(CAPACITY_MIN, powerOfTwo(blocks)) : powerOfTwo(directory));
        field(out, "super-dir-entries", hasBlocks ? blocks : 0);
        field(out, "slice-size", SLICE_SIZE);
        if (full) {
            new ArrayInfo(array).replyWithSlices(out);
        }
    }

    private void replyWithSlices(ReplyWriter out) {
        field(out, "dense-slices", denseSlices);
        field(out, "sparse-slices", sparseSlices);
        ratio(out, "avg-dense-size", denseCapacity, denseSlices);
        ratio(out, "avg-dense-fill", denseElements, denseCapacity);
        ratio(out, "avg-sparse-size", sparseCapacity, sparseSlices);
    }

    private static void field(ReplyWriter out, String name, long value) {
        out.bulk(name);
        out.unsigned(value);
    }

    private static void ratio(ReplyWriter out, String name, long total, long parts) {
        out.bulk(name);
        out.dbl(parts == 0 ? 0 : (double) total / parts);
    }
}
