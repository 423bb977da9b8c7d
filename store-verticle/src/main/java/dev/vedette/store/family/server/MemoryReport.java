package dev.vedette.store.family.server;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.memory.MemoryUse;
import java.util.ArrayList;
import java.util.List;

/** Builds the human-readable reports of MEMORY DOCTOR and MEMORY MALLOC-STATS. */
final class MemoryReport {

    /** With less data than this, the memory metrics are not meaningful. */
    private static final long ANALYSIS_MIN_BYTES = 5L << 20;

    private static final double FRAGMENTATION_RATIO_MAX = 1.4;

    private MemoryReport() {}

    /** Returns the findings of MEMORY DOCTOR. */
    static String advice(ServerConfig config, Dataset dataset, ClientRegistry registry, MemoryUse memoryUse) {
        MemoryMetrics metrics = MemoryMetrics.of(config, dataset, memoryUse);
        if (metrics.used() - metrics.startup() < ANALYSIS_MIN_BYTES) {
            return "The server holds too little data for a memory analysis.\n";
        }
        List<String> findings = new ArrayList<>();
        if (metrics.peak() > 1.5 * metrics.used()) {
            findings.add("Peak: memory usage was once more than 1.5 times its current level. The process may still"
                    + " hold that memory; run MEMORY PURGE to release it.");
        }
        if (metrics.fragmentationRatio() > FRAGMENTATION_RATIO_MAX) {
            findings.add("Fragmentation: " + (metrics.wasted() >> 20) + " MB is garbage or free space, which is"
                    + " normal after heavy writes. It is released a few seconds after they end, or by MEMORY PURGE.");
        }
        if (metrics.clients() > 200 * 1024L * Math.max(1, registry.count())) {
            findings.add("Clients: buffers average more than 200 KiB per client, because of large requests or unread"
                    + " replies. Use CLIENT LIST to find the clients.");
        }
        if (metrics.replicaBuffers()
                > (10L << 20) * Math.max(1, dataset.replication.replicas().size())) {
            findings.add("Replicas: output buffers average more than 10 MiB per replica. Check the network and the"
                    + " replicas' load.");
        }
        return findings.isEmpty()
                ? "No memory problems found.\n"
                : "Possible memory problems:\n\n * " + String.join("\n\n * ", findings) + "\n";
    }

    /** Returns the Java heap statistics for MEMORY MALLOC-STATS. */
    static String heap() {
        Runtime runtime = Runtime.getRuntime();
        return "Java heap\nused (garbage included): " + MemoryUse.heapUsedBytes() + "\ncommitted: "
                + MemoryUse.heapCommittedBytes() + "\nmaximum: " + runtime.maxMemory() + "\nresident, whole process: "
                + MemoryUse.residentBytes() + "\n";
    }
}
