package dev.vedette.store.heap;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * Controls how much of the heap the GC keeps free when it resizes the heap. An idle server needs less than the JVM
 * options reserve for a busy one. Thread-safe.
 */
final class FreeHeap {

    private static final String MIN_RATIO = "MinHeapFreeRatio";
    private static final String MAX_RATIO = "MaxHeapFreeRatio";

    private record Percents(int least, int most) {}

    /** The original JVM settings while a limit is in effect, otherwise null. */
    private static @Nullable Percents original;

    private FreeHeap() {}

    /**
     * Limits the free heap to {@code percent} until {@link #restore}. The first call loads about 4 MB of JDK management
     * classes.
     */
    static synchronized void limit(int percent) {
        restore();
        Percents given = new Percents(get(MIN_RATIO), get(MAX_RATIO));
        original = given;
        // Set the minimum first, because the JVM rejects a minimum above the maximum.
        set(MIN_RATIO, 0);
        set(MAX_RATIO, Math.min(percent, given.most()));
    }

    /** Restores the original JVM settings. Does nothing, and loads no classes, if no limit is in effect. */
    static synchronized void restore() {
        Percents given = original;
        if (given != null) {
            original = null;
            set(MAX_RATIO, given.most());
            set(MIN_RATIO, given.least());
        }
    }

    static int get(String option) {
        return Integer.parseInt(options().getVMOption(option).getValue());
    }

    private static void set(String option, int percent) {
        options().setVMOption(option, Integer.toString(percent));
    }

    private static HotSpotDiagnosticMXBean options() {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    }
}
