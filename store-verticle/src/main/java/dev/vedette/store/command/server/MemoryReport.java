package dev.vedette.store.command.server;

import dev.vedette.store.command.MemoryUse;
import dev.vedette.store.command.ServerState;
import java.util.ArrayList;
import java.util.List;

/** Texts for people on where the memory goes: MEMORY DOCTOR and MEMORY MALLOC-STATS. */
final class MemoryReport {

    /** Below this much data memory figures say nothing. */
    private static final long TELLING_BYTES = 5L << 20;

    private static final double FRAGMENTATION_RATIO_MAX = 1.4;

    private MemoryReport() {}

    /** What is unusual, in words. */
    static String advice(ServerState server) {
        MemoryFigures figures = MemoryFigures.of(server);
        if (figures.used() - figures.startup() < TELLING_BYTES) {
            return "There is hardly any data here: the figures say nothing yet.\n";
        }
        List<String> findings = new ArrayList<>();
        if (figures.peak() > 1.5 * figures.used()) {
            findings.add("Peak: at some time more than one and a half times as much memory was in use. The process may"
                    + " still hold what it took then; MEMORY PURGE asks to give it back.");
        }
        if (figures.fragmentationRatio() > FRAGMENTATION_RATIO_MAX) {
            findings.add(
                    "Fragmentation: " + (figures.wasted() >> 20) + " MB of the process are garbage or free room. Heavy"
                            + " writes leave that; it goes back some seconds after they end, or by MEMORY PURGE.");
        }
        if (figures.clients() > 200 * 1024L * Math.max(1, server.clients.count())) {
            findings.add(
                    "Clients: they hold more than 200 KiB each on average, by large requests or by replies that they"
                            + " do not read. CLIENT LIST tells which.");
        }
        if (figures.replicaBuffers()
                > (10L << 20) * Math.max(1, server.replication.replicas().size())) {
            findings.add(
                    "Replicas: more than 10 MiB wait for each on average. Look at the network, and whether they keep"
                            + " up.");
        }
        return findings.isEmpty()
                ? "Nothing unusual: the memory is used for data.\n"
                : "What is unusual here:\n\n * " + String.join("\n\n * ", findings) + "\n";
    }

    /** The state of the Java heap. */
    static String heap() {
        Runtime runtime = Runtime.getRuntime();
        return "Java heap\nused (garbage included): " + MemoryUse.heapUsedBytes() + "\ncommitted: "
                + MemoryUse.heapCommittedBytes() + "\nmaximum: " + runtime.maxMemory() + "\nresident, whole process: "
                + MemoryUse.residentBytes() + "\n";
    }
}
