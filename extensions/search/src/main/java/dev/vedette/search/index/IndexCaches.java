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
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves the caches of the HNSW indexes, and deletes those of other indexes. The I/O has one thread of its own, so that a slow disk
 * delays no indexing. Thread: the event loop.
 */
final class IndexCaches {

    private static final long CHECK_MILLIS = 500;
    private static final long SHUTDOWN_WAIT_MILLIS = 2000;

    private static final long SHUTDOWN_ERASURE_MILLIS = 1000;

    private final ExtensionHost host;
    private final Indexes indexes;
    private final Map<String, IndexCache> byIndex = new HashMap<>();
    /** The indexes whose erasure has yet to be requested from their engines. */
    private final Set<String> awaitingErasure = new HashSet<>();

    /** The latest erasure that each index has been asked for. */
    private final Map<String, CompletableFuture<?>> erasures = new HashMap<>();

    private long rewrites;
    private @Nullable Thread writer;
    private boolean checkScheduled;
    /** True at first, because a crash may have prevented the deletion of a copy. */
    private boolean indexRemoved = true;

    IndexCaches(ExtensionHost host, Indexes indexes) {
        this.host = host;
        this.indexes = indexes;
        rewrites = host.cacheSpace().rewrites();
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
        IndexCache cache = byIndex.remove(index);
        indexRemoved |= cache != null;
        if (cache != null && (cache.mustBeDeleted() || isErasing(index))) {
            awaitingErasure.add(index);
        }
        erasures.remove(index);
    }

    private boolean isErasing(String index) {
        CompletableFuture<?> erasure = erasures.get(index);
        return awaitingErasure.contains(index) || erasure != null && !erasure.isDone();
    }

    /** Waits a bounded time for the erasures, for the running pass, and for a last one. */
    void saveBeforeShutdown() {
        requestErasures();
        CompletableFuture.allOf(erasures.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, SHUTDOWN_ERASURE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        byIndex.forEach((name, cache) -> {
            if (isErasing(name)) {
                cache.eraseAll();
            }
            // A long save must not prevent the deletion.
            if (writer != null && cache.mustBeDeleted()) {
                writer.interrupt();
            }
        });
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
                requestErasures();
                startPass(false);
            });
        }
    }

    /** Once the data files have dropped their deleted values, no copy may keep them. */
    private void requestErasures() {
        long current = host.cacheSpace().rewrites();
        if (current != rewrites) {
            rewrites = current;
            awaitingErasure.addAll(byIndex.keySet());
            host.reportChanges();
        }
        awaitingErasure.retainAll(byIndex.keySet());
        for (String name : List.copyOf(awaitingErasure)) {
            LiveIndex index = indexes.require(name);
            if (indexes.feeder().hasQueuedAll(index)) {
                awaitingErasure.remove(name);
                erasures.put(name, index.engine().eraseDeleted());
            }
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
        List<IndexCache> banned =
                byIndex.values().stream().filter(IndexCache::mustBeDeleted).toList();
        if (indexRemoved || !due.isEmpty() || !banned.isEmpty()) {
            indexRemoved = false;
            Set<Path> wanted =
                    byIndex.values().stream().map(IndexCache::fileName).collect(Collectors.toSet());
            writer = Thread.ofPlatform().daemon().name("vedette-search-cache").start(() -> {
                banned.forEach(cache -> cache.deleteIfBanned(space.directory()));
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
