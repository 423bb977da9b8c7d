package dev.vedette.array;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;

/** The commands that use the insert position. */
final class PositionHandlers {

    private PositionHandlers() {}

    static void insert(ModuleCall call) {
        ArrayValue array = ArrayCalls.write(call);
        if (!WriteHandlers.fits(array.position, call.argc() - 2)) {
            ArrayCalls.failOnce(call, "ERR insert index overflow");
        }
        if (call.failed()) {
            return;
        }
        long before = array.size();
        for (int arg = 2; arg < call.argc(); arg++) {
            array.set(array.position++, call.args().bytes(arg));
        }
        ArrayCalls.store(call, array, before);
        call.out().unsigned(array.position - 1);
    }

    static void ring(ModuleCall call) {
        long size = call.integerArg(2, "ERR invalid size");
        if (size <= 0) {
            ArrayCalls.failOnce(call, "ERR size must be positive");
        }
        ArrayValue array = ArrayCalls.write(call);
        if (call.failed()) {
            return;
        }
        long before = array.size();
        int growth = Long.compareUnsigned(size, array.length());
        boolean hasWrapped = array.position != 0 && Long.compareUnsigned(array.position, array.length()) < 0;
        if (growth < 0 || (growth > 0 && hasWrapped)) {
            keepNewest(array, growth < 0 ? size : array.length());
        }
        for (int arg = 3; arg < call.argc(); arg++) {
            array.position = Long.remainderUnsigned(array.position, size);
            array.set(array.position++, call.args().bytes(arg));
        }
        ArrayCalls.store(call, array, before);
        call.out().unsigned(array.position - 1);
    }

    /** Renumbers up to {@code most} of the newest elements from 0, and removes the rest. A gap ends the newest ones. */
    private static void keepNewest(ArrayValue array, long most) {
        long last = array.length() - 1;
        long newest = array.position == 0 ? last : Long.remainderUnsigned(array.position - 1, array.length());
        long newer = runEndingAt(array, newest, most);
        long older = newer == newest + 1 ? runEndingAt(array, last, most - newer) : 0;
        older = Math.min(older, array.size() - newer);
        array.renumber(last - older + 1, older, newest - newer + 1, newer);
        array.position = older + newer;
    }

    private static long runEndingAt(ArrayValue array, long index, long most) {
        long count = 0;
        Cursor cursor = array.between(index, 0);
        while (count < most && cursor.next() && cursor.index() == index - count) {
            count++;
        }
        return count;
    }

    static void seek(ModuleCall call) {
        long position = ArrayCalls.position(call, 2);
        ArrayValue array = ArrayCalls.write(call);
        if (call.failed()) {
            return;
        }
        if (array.size() > 0) {
            array.position = position;
            ArrayCalls.store(call, array, array.size());
        }
        call.out().integer(Long.signum(array.size()));
    }

    static void next(ModuleCall call) {
        ArrayValue array = ArrayCalls.read(call);
        if (call.failed()) {
            return;
        }
        if (WriteHandlers.fits(array.position, 1)) {
            call.out().unsigned(array.position);
        } else {
            call.out().nil();
        }
    }

    static void lastItems(ModuleCall call) {
        long wanted = call.integerArg(2, "ERR invalid COUNT");
        if (wanted <= 0 && !call.failed()) {
            call.out().array(0);
            return;
        } else if (call.argc() > 4) {
            ArrayCalls.failArity(call);
        } else if (call.argc() == 4 && !call.args().is(3, "rev")) {
            ArrayCalls.failOnce(call, Errors.SYNTAX);
        }
        ArrayValue array = ArrayCalls.read(call);
        if (call.failed()) {
            return;
        }
        long count = Math.min(wanted, array.size());
        long end = array.position == 0 ? array.length() : array.position;
        call.out().array(count);
        for (long i = 0; i < count; i++) {
            long distance = call.argc() == 4 ? i + 1 : count - i;
            ArrayCalls.replyAt(
                    call.out(), array, end - distance + (Long.compareUnsigned(distance, end) > 0 ? array.length() : 0));
        }
    }
}
