package dev.vedette.store.machine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * A function of the C library that takes up to six integers or addresses, and returns one.
 *
 * <p>All share one method handle, as the JVM generates some twenty classes for each signature. On amd64 and aarch64 these
 * arguments travel in registers, so a function does not notice surplus ones. That holds for variadic functions on Linux only.
 */
public final class SystemCall {

    @SuppressWarnings("restricted")
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    private final MemorySegment function;

    /** Finds the function; the first one takes some 30 ms. */
    public SystemCall(String name) {
        function = Linker.nativeLinker().defaultLookup().findOrThrow(name);
    }

    /** Calls a function that returns an {@code int}; true when that is 0. */
    public boolean succeeds(long first, long second, long third) {
        return (int) call(first, second, third, 0, 0, 0) == 0;
    }

    /** Calls a function that returns a {@code long} or an address. */
    public long call(long first, long second, long third, long fourth, long fifth, long sixth) {
        try {
            return (long) CALL.invokeExact(function, first, second, third, fourth, fifth, sixth);
        } catch (RuntimeException | Error failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new AssertionError(impossible);
        }
    }
}
