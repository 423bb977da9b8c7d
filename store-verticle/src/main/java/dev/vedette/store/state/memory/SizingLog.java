package dev.vedette.store.state.memory;

import dev.vedette.store.state.instance.Instance;
import java.lang.System.Logger.Level;

/** Warns when the heap or the machine is a tighter limit than maxmemory. Thread: the event loop. */
public final class SizingLog {

    private static final String REMEDY = " Lower maxmemory, or give the server 1.3 times maxmemory plus 250 MB.";

    private final Instance instance;
    private final MemoryUse memory;
    private boolean evictionLogged;

    SizingLog(Instance instance, MemoryUse memory) {
        this.instance = instance;
        this.memory = memory;
    }

    /** Checks maxmemory against the limits of the process. Call at startup, and when maxmemory or its policy changes. */
    public void check() {
        evictionLogged = false;
        long configured = instance.settings().maxMemoryBytes;
        String result = memory.isCache() ? "keys will be evicted" : "writes will be rejected";
        if (configured > memory.machineCapacityBytes()) {
            warn("does not fit into the " + megabytes(memory.bounds.machineBytes())
                    + " of this machine or container, so " + result + " at about "
                    + megabytes(memory.machineCapacityBytes()) + " or less (maxmemory_effective)." + REMEDY);
        } else if (configured - configured / 3 > memory.heapCapacityBytes()) {
            // Most data is off-heap, so the default heap of a large server is somewhat smaller than maxmemory.
            warn("exceeds the Java heap of " + megabytes(memory.bounds.heapBytes()) + ", so " + result
                    + " when the data on the heap reaches about " + megabytes(memory.heapCapacityBytes())
                    + " (maxmemory_effective). Lower maxmemory, or raise or remove -Xmx.");
        }
    }

    /** Reports the first eviction below maxmemory. The check at startup cannot know which share of the data is on the heap. */
    void evictsEarly() {
        if (!evictionLogged) {
            evictionLogged = true;
            warn("is not reached, but keys are evicted at " + megabytes(memory.usedBytes())
                    + " (maxmemory_effective), because the server has only " + memory.bounds
                    + ". Lower maxmemory, or give the server more memory.");
        }
    }

    private void warn(String text) {
        instance.log.log(Level.WARNING, "maxmemory (" + megabytes(instance.settings().maxMemoryBytes) + ") " + text);
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
    }
}
