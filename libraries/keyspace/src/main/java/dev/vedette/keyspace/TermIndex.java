package dev.vedette.keyspace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the keys of one database by the {@linkplain Value#indexTerms terms} of their values. A value accounts for its own entries. */
public final class TermIndex {

    private final Map<String, Set<Entry>> entries = new HashMap<>();

    TermIndex() {}

    void add(Entry entry) {
        for (String term : entry.value.indexTerms()) {
            entries.computeIfAbsent(term, _ -> new HashSet<>(2)).add(entry);
        }
    }

    void remove(Entry entry) {
        for (String term : entry.value.indexTerms()) {
            entries.computeIfPresent(term, (_, those) -> those.remove(entry) && those.isEmpty() ? null : those);
        }
    }

    /** Runs a change of the terms of a heap entry's value. */
    public void change(Object entry, Runnable change) {
        remove((Entry) entry);
        change.run();
        add((Entry) entry);
    }

    public int count(String term) {
        return entries.getOrDefault(term, Set.of()).size();
    }

    /** Returns a new list of the keys, including expired and hidden ones. */
    public List<byte[]> keys(String term) {
        List<byte[]> keys = new ArrayList<>(count(term));
        entries.getOrDefault(term, Set.of()).forEach(entry -> keys.add(entry.key));
        return keys;
    }
}
