package dev.vedette.search.index;

import dev.vedette.search.engine.IndexCache;
import dev.vedette.search.engine.IndexEngine;
import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.Scheduler;
import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server's indexes and aliases, by name. Thread: the event loop. */
final class Indexes {

    /** Approximate overhead per alias, excluding the names. */
    private static final long ALIAS_BYTES = 128;

    private final ExtensionHost host;
    private final Scheduler scheduler;
    private final MemoryBudget budget;
    private final Prefixes prefixes = new Prefixes();
    private final Feeder feeder;
    private final Supervisor supervisor;
    private final IndexCaches caches;
    private final Map<String, LiveIndex> byName = new TreeMap<>();
    private final Map<String, String> aliases = new TreeMap<>();
    private final MemoryBudget.Share aliasBytes;

    Indexes(ExtensionHost host, Scheduler scheduler, MemoryBudget budget, Consumer<LiveIndex> onAdvanced) {
        this.host = host;
        this.scheduler = scheduler;
        this.budget = budget;
        aliasBytes = budget.share(MemoryBudget.Use.OTHER_HEAP);
        caches = new IndexCaches(host, this);
        feeder = new Feeder(
                host, budget, prefixes, onAdvanced, index -> supervisor().checkBuild(index));
        supervisor = new Supervisor(host, budget, this, feeder);
    }

    Feeder feeder() {
        return feeder;
    }

    IndexCaches caches() {
        return caches;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    Collection<LiveIndex> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    Set<LiveIndex> covering(byte[] key) {
        return prefixes.covering(key);
    }

    @Nullable
    LiveIndex find(String nameOrAlias) {
        LiveIndex index = byName.get(nameOrAlias);
        String target = index == null ? aliases.get(nameOrAlias) : null;
        return target == null ? index : byName.get(target);
    }

    LiveIndex require(String nameOrAlias) {
        LiveIndex index = find(nameOrAlias);
        if (index == null) {
            throw new SearchException("No such index " + nameOrAlias);
        }
        return index;
    }

    /** Creates or replaces an index. */
    LiveIndex put(IndexDefinition definition, boolean scans) {
        // Earlier writes must not reach an index that skips the existing keys.
        host.reportChanges();
        LiveIndex index = new LiveIndex(definition, scans, host, budget, this::newEngine);
        LiveIndex old = byName.put(definition.name(), index);
        if (old != null) {
            close(old);
        }
        prefixes.add(index);
        host.watchKeys(true);
        supervisor.start();
        if (scans || host.isLoading()) {
            feeder.build(index);
        }
        return index;
    }

    private IndexEngine newEngine(LiveIndex index) {
        IndexCache cache = caches.open(index.definition());
        // A failed index is rebuilt without its cache, which may have caused the failure.
        if (cache != null
                && (index.skipsOldKeys()
                        || byName.containsKey(index.definition().name()))) {
            cache.skipLoad();
        }
        return new IndexEngine(
                index.definition(),
                cache,
                scheduler,
                budget,
                () -> {
                    host.limitGarbage(budget.freeOffHeapBytes());
                    feeder.engineProgressed();
                },
                cause -> host.later(() -> supervisor.writerFailed(index, cause)));
    }

    /** Removes an index and its aliases. */
    void drop(String name) {
        LiveIndex old = byName.remove(name);
        if (old != null) {
            close(old);
            caches.remove(name);
            aliases.keySet().stream()
                    .filter(alias -> name.equals(aliases.get(alias)))
                    .toList()
                    .forEach(this::removeAlias);
            host.watchKeys(!byName.isEmpty());
        }
    }

    private void close(LiveIndex index) {
        index.close("No such index " + index.definition().name());
        prefixes.remove(index);
        feeder.remove(index);
        supervisor.remove(index);
    }

    Map<String, String> aliases() {
        return Collections.unmodifiableMap(aliases);
    }

    void setAlias(String alias, String index) {
        removeAlias(alias);
        aliases.put(alias, index);
        aliasBytes.add(aliasBytes(alias, index));
    }

    void removeAlias(String alias) {
        String index = aliases.remove(alias);
        aliasBytes.add(index == null ? 0 : -aliasBytes(alias, index));
    }

    private static long aliasBytes(String alias, String index) {
        return ALIAS_BYTES + 2L * (alias.length() + index.length());
    }
}
