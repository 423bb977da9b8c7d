package dev.vedette.store.machine;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/**
 * How much of the heap the collector keeps free when it resizes it. A server at rest needs less than the JVM's options give to a busy
 * one. Any thread.
 */
final class FreeHeap {

    private static final String LEAST = "MinHeapFreeRatio";
    private static final String MOST = "MaxHeapFreeRatio";

    private record Percents(int least, int most) {}

    /** What the options said, while a limit holds. */
    private static @Nullable Percents usual;

    private FreeHeap() {}

    /** Keeps at most so much free until {@link #restore}. The first call loads the JDK's management classes, some 4 MB. */
    static synchronized void limit(int percent) {
        restore();
        Percents given = new Percents(get(LEAST), get(MOST));
        usual = given;
        // In this order the least is never above the most, which the JVM would refuse.
        set(LEAST, 0);
        set(MOST, Math.min(percent, given.most()));
    }

    /** Goes back to the JVM's options; loads nothing unless there is a limit. */
    static synchronized void restore() {
        Percents given = usual;
        if (given != null) {
            usual = null;
            set(MOST, given.most());
            set(LEAST, given.least());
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
