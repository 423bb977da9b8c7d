package dev.vedette.machine;

import java.lang.foreign.Linker;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Returns memory that was freed with free(3) to the OS.
 *
 * <p>glibc keeps small freed blocks resident, and stored values cannot reuse them, because they have their own mappings. The JVM trims
 * the native heap only every few seconds. In that time, new values can grow into memory that is counted as free, and the kernel kills the
 * process. Does nothing without glibc or {@link NativeAccess}. Thread-safe.
 */
public final class NativeHeap {

    /** Half of the share of the machine that {@link MemoryBounds#machineLeftBytes} never hands out. */
    private static final long UNTRIMMED_BYTES_MAX = MachineMemory.bytes() / 64;

    private static final AtomicLong UNTRIMMED_BYTES = new AtomicLong();

    private NativeHeap() {}

    /** Records freed bytes, and trims the native heap once they could endanger the process's memory limit. */
    public static void freed(long bytes) {
        if (UNTRIMMED_BYTES.addAndGet(bytes) < UNTRIMMED_BYTES_MAX) {
            return;
        }
        UNTRIMMED_BYTES.set(0);
        if (NativeAccess.ENABLED
                && Linker.nativeLinker().defaultLookup().find("malloc_trim").isPresent()) {
            new SystemCall("malloc_trim").call(0, 0, 0, 0, 0, 0);
        }
    }
}
