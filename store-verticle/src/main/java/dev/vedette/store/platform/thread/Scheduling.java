package dev.vedette.store.platform.thread;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.vedette.machine.NativeAccess;
import dev.vedette.machine.OperatingSystem;
import dev.vedette.machine.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Adjusts the calling thread's time slice with sched_setattr(2). Threads that it starts later inherit the
 * settings. No privileges are needed.
 *
 * <p>Linux only. On other systems, without {@link NativeAccess}, or if the call is denied (seccomp), the methods do nothing; only latency is
 * affected.
 */
public final class Scheduling {

    /**
     * A waking thread preempts threads with longer slices; the default is 1.4 to 2.8 ms. Without a short slice, an
     * event loop woken by a packet often waits until the client that sent it goes to sleep.
     */
    static final long SHORT_SLICE_NANOS = 200_000;

    /** Preempts the JIT compilers and other processes, and is preempted by a store's event loop. */
    static final long MEDIUM_SLICE_NANOS = 500_000;

    /** The kernel's maximum slice. Any waking thread preempts a thread that uses it. */
    static final long LONG_SLICE_NANOS = 100_000_000;

    private static final int UNKNOWN = -1;
    /** Raw system call numbers, because glibc had no wrappers for these calls before 2025. */
    private static final int SCHED_SETATTR = number(314, 274);

    private static final int SCHED_GETATTR = number(315, 275);
    private static final long THIS_THREAD = 0;
    private static final long NO_FLAGS = 0;

    /** Size of the first version of struct sched_attr. */
    private static final int ATTRIBUTES_BYTES = 48;

    private static final int POLICY_AT = 4;

    private static final int RUNTIME_AT = 24;
    private static final int SCHED_OTHER = 0;

    private static final class Calls {
        static final SystemCall SYSCALL = new SystemCall("syscall");

        private Calls() {}
    }

    private Scheduling() {}

    /**
     * Links the native calls, which is slow once per process and would otherwise delay the first caller of
     * another method.
     *
     * @return whether the kernel supports custom time slices
     */
    public static boolean prepare() {
        return sliceNanos() > 0;
    }

    /** Gives the calling thread a short time slice for the rest of its life, which lowers its wake-up latency. */
    public static void useShortTimeSlice() {
        shorten(SHORT_SLICE_NANOS);
    }

    /** The same with a longer slice, for threads that hand small tasks to each other, as in a failover. */
    public static void useMediumTimeSlice() {
        shorten(MEDIUM_SLICE_NANOS);
    }

    private static void shorten(long sliceNanos) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = attributes(arena);
            // Kernels before Linux 6.12 report no slice.
            if (attributes.get(JAVA_LONG, RUNTIME_AT) > 0) {
                attributes.set(JAVA_LONG, RUNTIME_AT, sliceNanos);
                change(attributes);
            }
        }
    }

    /** Lets any waking thread preempt the calling thread, for the rest of its life. Its share of the CPU stays the same. */
    public static void yieldToOthers() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = attributes(arena);

            attributes.set(JAVA_LONG, RUNTIME_AT, LONG_SLICE_NANOS);
            change(attributes);
        }
    }

    /** Returns the calling thread's time slice, or 0 if it is unknown. */
    static long sliceNanos() {
        try (Arena arena = Arena.ofConfined()) {
            return attributes(arena).get(JAVA_LONG, RUNTIME_AT);
        }
    }

    /** Returns the calling thread's sched_attr, or all zeros if it is unavailable. */
    private static MemorySegment attributes(Arena arena) {
        MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
        call(SCHED_GETATTR, attributes, ATTRIBUTES_BYTES);
        return attributes;
    }

    /**
     * Applies the attributes only under SCHED_OTHER. Any other policy was chosen by the operator and interprets the
     * fields differently.
     */
    private static void change(MemorySegment attributes) {
        if (attributes.get(JAVA_INT, POLICY_AT) == SCHED_OTHER) {
            call(SCHED_SETATTR, attributes, NO_FLAGS);
        }
    }

    private static void call(int number, MemorySegment attributes, long third) {
        if (number != UNKNOWN) {
            Calls.SYSCALL.call(number, THIS_THREAD, attributes.address(), third, NO_FLAGS, 0);
        }
    }

    private static int number(int amd64, int aarch64) {
        if (!NativeAccess.ENABLED || !OperatingSystem.LINUX.isCurrent()) {
            return UNKNOWN;
        }
        return switch (System.getProperty("os.arch", "")) {
            case "amd64" -> amd64;
            case "aarch64" -> aarch64;
            default -> UNKNOWN;
        };
    }
}
