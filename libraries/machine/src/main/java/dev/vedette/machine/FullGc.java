package dev.vedette.machine;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Path;

/**
 * Forces a full GC through JVMTI. JVM options can disable {@link System#gc}, or make it concurrent and incomplete. JMX can force one
 * too, but its first use opens every jar, which takes 7 MB of a heap that is already full. Thread-safe.
 */
public final class FullGc {

    private static final int JVMTI_VERSION_1_0 = 0x30010000;

    /** Indexes into the function tables of jni.h and jvmti.h. */
    private static final int GET_ENV = 6;

    private static final int FORCE_GARBAGE_COLLECTION = 107;

    /** Receives the pointers that JNI returns. */
    private final MemorySegment result = Arena.ofAuto().allocate(JAVA_LONG);

    private final long vm;
    private final SystemCall getEnv;
    private long jvmti;

    /**
     * Links the native calls, so that {@link #run} loads no classes.
     *
     * @throws RuntimeException if this JVM has no such library, or denies native access
     */
    @SuppressWarnings("restricted")
    public FullGc() {
        Path library = Path.of(System.getProperty("sun.boot.library.path"), "server", System.mapLibraryName("jvm"));
        MemorySegment getVms =
                SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow("JNI_GetCreatedJavaVMs");
        vm = pointer(new SystemCall(getVms).succeeds(result.address(), 1, 0));
        getEnv = function(vm, GET_ENV);
    }

    /** Pauses the process until all garbage is freed. */
    public synchronized void run() {
        if (jvmti == 0) {
            // A JVMTI environment slows down virtual threads, so a process gets one only when it needs it.
            jvmti = pointer(getEnv.succeeds(vm, result.address(), JVMTI_VERSION_1_0));
        }
        function(jvmti, FORCE_GARBAGE_COLLECTION).succeeds(jvmti, 0, 0);
    }

    private long pointer(boolean returned) {
        long pointer = returned ? read(result.address()) : 0;
        if (pointer == 0) {
            throw new UnsupportedOperationException("this JVM lacks JVMTI");
        }
        return pointer;
    }

    /** A JNI or JVMTI interface starts with a pointer to its function table. */
    private static SystemCall function(long object, int index) {
        return new SystemCall(MemorySegment.ofAddress(read(read(object) + (long) index * Long.BYTES)));
    }

    @SuppressWarnings("restricted")
    private static long read(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Long.BYTES).get(JAVA_LONG, 0);
    }
}
