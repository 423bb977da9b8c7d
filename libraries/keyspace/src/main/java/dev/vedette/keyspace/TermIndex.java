package dev.vedette.keyspace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the keys of one database by the {@linkplain Value#indexTerms terms} of their values. A value accounts for its own entries. */
public final class TermIndex {

    private final Map<String, Set<Entry>> entries = new HashMap<>();

    TermIndex() {}

    void add(Entry entry) {
        for (String term : entry.value.indexTerms()) {
            entries.compute(term, (_, those) -> those == null ? Set.of(entry) : with(those, entry));
        }
    }

    /** Many terms name a single host or request. An immutable set of one or two keys takes a fifth of a hash set's memory. */
    private static Set<Entry> with(Set<Entry> those, Entry entry) {
        if (those.contains(entry)) {
            return those;
        }
        if (those.size() == 1) {
            return Set.of(those.iterator().next(), entry);
        }
        Set<Entry> more = those.size() == 2 ? new HashSet<>(those) : those;
        more.add(entry);
        return more;
    }

    private static @Nullable Set<Entry> without(Set<Entry> those, Entry entry) {
        Set<Entry> fewer = those.size() > 2 ? those : new HashSet<>(those);
        fewer.remove(entry);
        return fewer.isEmpty() ? null : fewer.size() > 2 ? fewer : Set.copyOf(fewer);
    }

    void remove(Entry entry) {
        for (String term : entry.value.indexTerms()) {
            entries.computeIfPresent(term, (_, those) -> without(those, entry));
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
