package dev.vedette.store.state.client;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Updates maps from a name to its clients, in insertion order. Most names have one client, so that case uses an immutable set, which
 * is an eighth of the size of a hash set. No set is empty.
 */
final class SetMaps {

    private SetMaps() {}

    /** Returns false if the value was already present. */
    static <K, V> boolean add(Map<K, Set<V>> map, K key, V value) {
        Set<V> values = map.putIfAbsent(key, Set.of(value));
        if (values == null) {
            return true;
        }
        if (values.contains(value)) {
            return false;
        }
        if (!(values instanceof LinkedHashSet)) {
            Set<V> single = values;
            values = LinkedHashSet.newLinkedHashSet(2);
            values.addAll(single);
            map.put(key, values);
        }
        return values.add(value);
    }

    static <K, V> void remove(Map<K, Set<V>> map, K key, V value) {
        Set<V> values = map.get(key);
        if (values == null || !values.contains(value)) {
            return;
        }
        if (values.size() == 1) {
            map.remove(key);
        } else if (values.remove(value) && values.size() == 1) {
            map.put(key, Set.copyOf(values));
        }
    }
}
