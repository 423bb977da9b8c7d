package dev.vedette.machine;

import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;

/**
 * Trigonometry from the C library, whose last digits are those of a Redis server on the same platform. Falls back to
 * {@link Math} without {@link NativeAccess}.
 */
public final class SystemMath {

    private static final MethodHandle SIN = find("sin");
    private static final MethodHandle COS = find("cos");
    private static final MethodHandle ASIN = find("asin");

    private SystemMath() {}

    public static double sin(double radians) {
        return call(SIN, radians);
    }

    public static double cos(double radians) {
        return call(COS, radians);
    }

    public static double asin(double sine) {
        return call(ASIN, sine);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle find(String name) {
        Optional<MemorySegment> function =
                NativeAccess.ENABLED ? Linker.nativeLinker().defaultLookup().find(name) : Optional.empty();
        if (function.isPresent()) {
            FunctionDescriptor signature = FunctionDescriptor.of(JAVA_DOUBLE, JAVA_DOUBLE);
            return Linker.nativeLinker().downcallHandle(function.get(), signature, Linker.Option.critical(false));
        }
        try {
            return MethodHandles.lookup()
                    .findStatic(Math.class, name, MethodType.methodType(double.class, double.class));
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError(name, impossible);
        }
    }

    private static double call(MethodHandle function, double argument) {
        try {
            return (double) function.invokeExact(argument);
        } catch (RuntimeException | Error failure) {
            throw failure;
        } catch (Throwable impossible) {
            throw new AssertionError(impossible);
        }
    }
}
