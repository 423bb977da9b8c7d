package dev.vedette.store.platform.heap;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** The usage of the Java heap, and the collections that reveal its live part. They pause the whole process. Tests override the methods. */
public class JavaHeap {

    /** Returns the used heap, including garbage. */
    public long usedBytes() {
        return HeapCompaction.usedBytes();
    }

    /** Frees short-lived garbage, which takes milliseconds. */
    public void collectYoung() {
        HeapCompaction.fillYoungGeneration();
    }

    /** Frees enough garbage to bring the usage down to {@code targetBytes}, or else all garbage. */
    public void collectAll(long targetBytes) {
        if (!HeapCompaction.CONCURRENT) {
            System.gc();
        }
        if (usedBytes() > targetBytes) {
            collectForHistogram();
        }
    }

    /** JVM options can disable {@link System#gc}, or make it concurrent and incomplete. The full GC before a class histogram always runs. */
    private static void collectForHistogram() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()});
        } catch (JMException withoutJdkManagement) {
            HeapCompaction.run();
        }
    }
}
