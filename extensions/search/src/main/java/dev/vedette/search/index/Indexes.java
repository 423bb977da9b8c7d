package dev.vedette.search.index;

import dev.vedette.search.limits.SearchException;
import dev.vedette.search.schema.IndexDefinition;
import dev.vedette.store.extension.ExtensionHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A server's indexes and aliases, by name. Thread: the event loop. */
final class Indexes {

    private final ExtensionHost host;
    private final Runnable onScanned;
    private final Map<String, LiveIndex> byName = new TreeMap<>();
    private final Map<String, String> aliases = new TreeMap<>();

    /** The values of {@link #byName}, for the checks before each command. */
    private List<LiveIndex> all = List.of();

    Indexes(ExtensionHost host, Runnable onScanned) {
        this.host = host;
        this.onScanned = onScanned;
    }

    List<LiveIndex> all() {
        return all;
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
    void put(IndexDefinition definition, boolean scans) {
        // Earlier writes must not reach an index that skips the existing keys.
        host.reportChanges();
        LiveIndex index = new LiveIndex(definition, host, onScanned);
        LiveIndex old = byName.put(definition.name(), index);
        if (old != null) {
            old.close();
        }
        changed();
        if (scans) {
            index.startScan();
        }
    }

    /** Removes an index and its aliases. */
    void drop(String name) {
        LiveIndex old = byName.remove(name);
        if (old != null) {
            old.close();
            aliases.values().removeIf(name::equals);
            changed();
        }
    }

    private void changed() {
        all = List.copyOf(byName.values());
        List<byte[]> prefixes = new ArrayList<>();
        all.forEach(index -> prefixes.addAll(index.definition().prefixes()));
        host.watchKeys(prefixes);
        host.later(host::resumeWriters);
    }

    Map<String, String> aliases() {
        return Collections.unmodifiableMap(aliases);
    }

    void setAlias(String alias, String index) {
        aliases.put(alias, index);
    }

    void removeAlias(String alias) {
        aliases.remove(alias);
    }
}
