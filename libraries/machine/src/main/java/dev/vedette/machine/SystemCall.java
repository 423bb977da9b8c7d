package dev.vedette.machine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Calls a C library function that takes up to six integer or pointer arguments and returns one such value.
 *
 * <p>All instances share one method handle, because the JVM generates about twenty classes per signature. On amd64 and
 * aarch64 these arguments are passed in registers, so extra ones are harmless. For variadic functions, this is true
 * only on Linux.
 */
public final class SystemCall {

    @SuppressWarnings("restricted")
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    private final MemorySegment function;

    /** Looks up the function. Creating the first instance is slow. */
    public SystemCall(String name) {
        this(Linker.nativeLinker().defaultLookup().findOrThrow(name));
    }

    SystemCall(MemorySegment function) {
        this.function = function;
    }

    /** Calls a function that returns an {@code int}, and returns whether the result was 0. */
    public boolean succeeds(long first, long second, long third) {
        return (int) call(first, second, third, 0, 0, 0) == 0;
    }

    /** Calls a function that returns a {@code long} or a pointer. */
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
