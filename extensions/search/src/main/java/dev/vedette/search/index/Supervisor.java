package dev.vedette.search.index;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import dev.vedette.store.extension.FreeMemory;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Discards the indexes that do not fit or whose writer has failed, and rebuilds them when that can succeed. Thread: the event loop. */
final class Supervisor {

    private static final long CHECK_MILLIS = 100;
    private static final int CHECKS_PER_SECOND = 10;

    /** Queries and buffers free their memory within this time. */
    private static final int SHORTAGE_CHECKS_MAX = 2 * CHECKS_PER_SECOND;

    private static final int BACKOFF_DOUBLINGS_MAX = 10;

    /** A smaller build says little about its final size, and discarding it would free little. */
    private static final long SAMPLE_BYTES = 2 << 20;

    /** @param keyCount the size of the keyspace for which the bytes were estimated */
    private record Retry(long atCheck, long neededBytes, long keyCount) {}

    private final ExtensionHost host;
    private final MemoryBudget budget;
    private final Indexes indexes;
    private final Feeder feeder;
    private final Map<LiveIndex, Retry> failed = new HashMap<>();
    private final Map<LiveIndex, Integer> earlierFailures = new HashMap<>();
    private boolean running;
    private long checks;
    private int shortageChecks;

    Supervisor(ExtensionHost host, MemoryBudget budget, Indexes indexes, Feeder feeder) {
        this.host = host;
        this.budget = budget;
        this.indexes = indexes;
        this.feeder = feeder;
    }

    int failedCount() {
        return failed.size();
    }

    /** Checks periodically, until no index is left. */
    void start() {
        if (!running && !indexes.all().isEmpty()) {
            running = true;
            budget.update(host.freeMemory());
            host.after(CHECK_MILLIS, this::check);
        }
    }

    void remove(LiveIndex index) {
        failed.remove(index);
        earlierFailures.remove(index);
    }

    void writerFailed(LiveIndex index, Throwable cause) {
        if (index.failure() == null) {
            String name = index.definition().name();
            host.log().log(Level.ERROR, "Search index " + name + " has failed, and will be rebuilt", cause);
            discard(
                    index,
                    0,
                    "TRYAGAIN Index " + name + " has failed with "
                            + cause.getClass().getSimpleName() + ", and will be rebuilt; see the log");
        }
    }

    private void check() {
        running = false;
        start();
        checks++;
        if (!feeder.builds().isEmpty()) {
            List.copyOf(feeder.builds()).forEach(this::checkBuild);
        } else if (checks % CHECKS_PER_SECOND == 0 && !failed.isEmpty()) {
            retry();
        }
        checkShortage();
        feeder.rotate();
    }

    /** Gives up as soon as the rest clearly cannot fit, which is usually before the store has to reject writes. */
    void checkBuild(LiveIndex index) {
        long bytes = index.engine().memoryBytes();
        if (bytes < SAMPLE_BYTES) {
            return;
        }
        // Merges can halve the size of text, but hardly shrink vectors.
        boolean vectors =
                index.definition().attributes().stream().anyMatch(each -> each.type() instanceof Attribute.Vector);
        long restMin = index.remainingBytes() * (vectors ? 7 : 4) / 8;
        // Eviction frees memory as the index grows, and shortens the rest.
        if (host.evict() ? budget.freeDocumentBytes() < 0 : freeBytes(index.isLoaded()) < restMin) {
            doesNotFit(index, bytes + index.remainingBytes());
        }
    }

    /** A full server exceeds maxmemory by its last batch of writes, and must still keep its indexes across a restart. */
    private long freeBytes(boolean loaded) {
        FreeMemory free = host.freeMemory();
        return Math.min(budget.freeDocumentBytes(), free.dataBytes() + free.dataLimitBytes() / (loaded ? 2 : 16));
    }

    /** Protects the process when data grows that cannot be rejected, or when no memory is left to merge deleted documents away. */
    private void checkShortage() {
        boolean wasteful =
                budget.bytes(Use.OFF_HEAP) > budget.bytes(Use.DOCUMENTS) * 3 / 2 + MemoryBudget.RESERVE_BYTES;
        long missing = -budget.freeBytes() - (wasteful ? 0 : MemoryBudget.RESERVE_BYTES);
        // A shortage that keeps growing cannot wait that long.
        int weight = missing > MemoryBudget.RESERVE_BYTES ? SHORTAGE_CHECKS_MAX / 2 : 1;
        shortageChecks = missing > 0 ? shortageChecks + weight : 0;
        if (shortageChecks < SHORTAGE_CHECKS_MAX) {
            return;
        }
        shortageChecks = 0;
        // The sizes are copied, because they change during the sort.
        var largestFirst = indexes.all().stream()
                .map(index -> Map.entry(index, index.engine().memoryBytes()))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .toList();
        for (Map.Entry<LiveIndex, Long> entry : largestFirst) {
            if (missing > 0 && entry.getValue() > 0) {
                missing -= entry.getValue();
                doesNotFit(
                        entry.getKey(),
                        entry.getValue() + entry.getKey().remainingBytes() + MemoryBudget.RESERVE_BYTES);
            }
        }
    }

    private void doesNotFit(LiveIndex index, long bytes) {
        long needed = bytes + bytes / 8;
        String message = "Index " + index.definition().name() + " does not fit in memory. It is rebuilt when about "
                + Math.ceilDiv(needed, 1 << 20)
                + " MB are free; delete keys, or raise maxmemory or the server's memory";
        host.log().log(Level.WARNING, message);
        discard(index, needed, "OOM " + message);
    }

    private void discard(LiveIndex index, long neededBytes, String error) {
        int doublings = Math.min(earlierFailures.getOrDefault(index, 0), BACKOFF_DOUBLINGS_MAX);
        failed.put(index, new Retry(checks + (CHECKS_PER_SECOND << doublings), neededBytes, host.keyCount()));
        index.close(error);
        feeder.remove(index);
    }

    private void retry() {
        long free = Math.max(0, Math.min(freeBytes(false), budget.freeForRebuildBytes()));
        for (Map.Entry<LiveIndex, Retry> entry : Map.copyOf(failed).entrySet()) {
            Retry retry = entry.getValue();
            double keysLeft = Math.min(1, (double) host.keyCount() / Math.max(1, retry.keyCount()));
            long needed = (long) (keysLeft * retry.neededBytes());
            if (checks >= retry.atCheck() && needed <= free && shortageChecks == 0) {
                free -= needed;
                IndexDefinition definition = entry.getKey().definition();
                int failures = earlierFailures.getOrDefault(entry.getKey(), 0) + 1;
                host.log().log(Level.INFO, "Rebuilding the search index " + definition.name());
                earlierFailures.put(indexes.put(definition, true), failures);
            }
        }
    }
}
