package dev.vedette.store.platform.heap;

import dev.vedette.machine.FullGc;
import dev.vedette.machine.NativeAccess;

/** The usage of the Java heap, and the collections that reveal its live part. They pause the whole process. Tests override the methods. */
public class JavaHeap {

    static {
        if (NativeAccess.ENABLED) {
            var _ = Forced.COLLECTION;
        }
    }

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
            Forced.COLLECTION.run();
        }
    }

    /** Is initialized at startup, while the heap is empty. Without native access that would print a warning, so it waits for its first use. */
    private static final class Forced {
        static final Runnable COLLECTION = link();

        private static Runnable link() {
            try {
                return new FullGc()::run;
            } catch (RuntimeException unavailable) {
                return HeapCompaction::run;
            }
        }
    }
}
