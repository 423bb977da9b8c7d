package dev.vedette.array;

import dev.vedette.store.extension.ModuleCall;

/** The commands that set or delete elements by index. */
final class WriteHandlers {

    private WriteHandlers() {}

    /** Returns whether this many indexes, from the given one, are all valid. */
    static boolean fits(long start, int count) {
        return Long.compareUnsigned(start, ArrayValue.INDEX_MAX - (count - 1)) <= 0;
    }

    static void set(ModuleCall call) {
        long start = ArrayCalls.index(call, 2);
        if (!fits(start, call.argc() - 3)) {
            ArrayCalls.failOnce(call, "ERR array index overflow");
        }
        ArrayValue array = ArrayCalls.write(call);
        if (call.failed()) {
            return;
        }
        long before = array.size();
        for (int arg = 3; arg < call.argc(); arg++) {
            array.set(start + arg - 3, call.args().bytes(arg));
        }
        ArrayCalls.store(call, array, before);
        call.out().integer(array.size() - before);
    }

    static void setMany(ModuleCall call) {
        if (call.argc() % 2 != 0) {
            ArrayCalls.failArity(call);
        }
        long[] indexes = ArrayCalls.indexes(call, 2);
        ArrayValue array = ArrayCalls.write(call);
        if (call.failed()) {
            return;
        }
        long before = array.size();
        for (int i = 0; i < indexes.length; i++) {
            array.set(indexes[i], call.args().bytes(3 + 2 * i));
        }
        ArrayCalls.store(call, array, before);
        call.out().integer(array.size() - before);
    }

    /** @param width 1 if the arguments are indexes, and 2 if they are ranges */
    static void delete(ModuleCall call, int width) {
        if (call.argc() % width != 0) {
            ArrayCalls.failArity(call);
        }
        long[] bounds = ArrayCalls.indexes(call, 1);
        ArrayValue array = ArrayCalls.write(call);
        if (call.failed()) {
            return;
        }
        long before = array.size();
        for (int i = 0; i < bounds.length; i += width) {
            long start = bounds[i];
            long end = bounds[i + width - 1];
            boolean ascending = Long.compareUnsigned(start, end) <= 0;
            array.remove(ascending ? start : end, ascending ? end : start);
        }
        if (array.size() < before) {
            ArrayCalls.store(call, array, before);
        }
        call.out().integer(before - array.size());
    }
}
