package dev.vedette.search.index;

import dev.vedette.search.document.Digest;
import dev.vedette.search.engine.IndexCache;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.DefinitionWriter;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.CacheSpace;
import dev.vedette.store.extension.ExtensionHost;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves the caches of the HNSW indexes, and deletes those of other indexes. The I/O has one thread of its own, so that a slow disk
 * delays no indexing. Thread: the event loop.
 */
final class IndexCaches {

    private static final long CHECK_MILLIS = 500;
    private static final long SHUTDOWN_WAIT_MILLIS = 2000;

    private final ExtensionHost host;
    private final Map<String, IndexCache> byIndex = new HashMap<>();
    private @Nullable Thread writer;
    private boolean checkScheduled;
    private boolean indexRemoved;

    IndexCaches(ExtensionHost host) {
        this.host = host;
    }

    /** Returns the cache for a new or rebuilt index, or null if it has no graph. */
    @Nullable
    IndexCache open(IndexDefinition definition) {
        remove(definition.name());
        if (definition.attributes().stream().noneMatch(Attribute::hasGraph)) {
            return null;
        }
        byte[] digest = Digest.of(List.of(List.of(DefinitionWriter.command(definition))));
        Path source =
                host.cacheSpace().directory().resolve("index-" + HexFormat.of().formatHex(digest));
        IndexCache cache = new IndexCache(source, host.log(), host.nowMillis());
        byIndex.put(definition.name(), cache);
        scheduleCheck();
        return cache;
    }

    /** The files stay until the next check, so a reload that recreates the index can use them. */
    void remove(String index) {
        indexRemoved |= byIndex.remove(index) != null;
    }

    /** Waits a bounded time for the running pass, and again for a last one. */
    void saveBeforeShutdown() {
        awaitWriter();
        startPass(true);
        awaitWriter();
    }

    void close() {
        if (writer != null) {
            writer.interrupt();
            awaitWriter();
        }
    }

    private void scheduleCheck() {
        if (!checkScheduled && (indexRemoved || !byIndex.isEmpty())) {
            checkScheduled = true;
            host.after(CHECK_MILLIS, () -> {
                checkScheduled = false;
                scheduleCheck();
                startPass(false);
            });
        }
    }

    private void startPass(boolean stopping) {
        CacheSpace space = host.cacheSpace();
        indexRemoved &= space.writable();
        if (!space.writable() || host.isLoading() || writer != null && writer.isAlive()) {
            return;
        }
        long nowMillis = host.nowMillis();
        List<IndexCache> due = byIndex.values().stream()
                .filter(cache -> cache.isDue(nowMillis, stopping))
                .toList();
        if (indexRemoved || !due.isEmpty()) {
            indexRemoved = false;
            Set<Path> wanted =
                    byIndex.values().stream().map(IndexCache::fileName).collect(Collectors.toSet());
            writer = Thread.ofPlatform().daemon().name("vedette-search-cache").start(() -> {
                due.forEach(cache -> cache.save(space.directory(), space.reservedBytes(), nowMillis));
                IndexCache.deleteOthers(space.directory(), wanted, host.log());
            });
        }
    }

    private void awaitWriter() {
        try {
            if (writer != null) {
                writer.join(SHUTDOWN_WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
