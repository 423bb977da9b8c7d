package dev.vedette.topology;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's search indexes and aliases, or a patch for them. The rules do not interpret an entry, except that {@code @name}
 * refers to another entry and is removed with it.
 *
 * @param entries ASCII text by name; in a patch, an empty text removes the entry
 * @param followers the shards that have contributed their own definitions, and now follow these
 */
public record Definitions(Map<String, String> entries, Set<String> followers) {

    public static final Definitions NONE = new Definitions(Map.of(), Set.of());

    public static final String CONFLICT = "The definition has changed in the meantime";

    /** The whole map must fit into one message. */
    private static final int TOTAL_BYTES_MAX = 8_000_000;

    public Definitions {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
        followers = Collections.unmodifiableSet(new TreeSet<>(followers));
    }

    static void define(Draft draft, MapChange.Define change) {
        draft.requireLevel(FeatureLevel.DEFINITIONS);
        Definitions old = draft.definitions;
        change.expected()
                .forEach((name, text) -> Draft.require(text.equals(old.entries.getOrDefault(name, "")), CONFLICT));
        Set<String> followers = new TreeSet<>(old.followers);
        followers.addAll(change.patch().followers);
        followers.retainAll(draft.shards.keySet());
        draft.definitions = old.patched(new Definitions(change.patch().entries, followers));
        long bytes = draft.definitions.entries.entrySet().stream()
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
        Draft.require(bytes <= TOTAL_BYTES_MAX, "A cluster's definitions are limited to " + TOTAL_BYTES_MAX + " bytes");
    }

    static void clear(Draft draft, MapChange.ClearDefinitions flush) {
        Draft.require(draft.shard(flush.shardId()).epoch() == flush.epoch(), "The flushed master has been replaced");
        draft.definitions = new Definitions(Map.of(), draft.definitions.followers);
    }

    /** Returns the patch that leads to {@code next}, or null if nothing differs. */
    @Nullable
    Definitions patchTo(Definitions next) {
        if (equals(next)) {
            return null;
        }
        Map<String, String> changed = MapDelta.changed(entries, next.entries);
        MapDelta.removed(entries, next.entries).forEach(name -> changed.put(name, ""));
        return new Definitions(changed, next.followers);
    }

    Definitions patched(Definitions patch) {
        Map<String, String> result = new TreeMap<>(entries);
        result.putAll(patch.entries);
        result.values().removeIf(String::isEmpty);
        result.values().removeIf(text -> text.startsWith("@") && !result.containsKey(text.substring(1)));
        return new Definitions(result, patch.followers);
    }
}
