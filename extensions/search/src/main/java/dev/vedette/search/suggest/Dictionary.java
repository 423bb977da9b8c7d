package dev.vedette.search.suggest;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The suggestions of one key, sorted into immutable pages. A write replaces one page, so a snapshot can share the others. */
final class Dictionary extends Value {

    private static final int PAGE_ENTRIES_MAX = 48;
    private static final int PAGE_BYTES_MAX = 8192;

    /** Consecutive suggestions. The other components let a lookup skip the page without reading it. */
    record Page(Blob blob, String firstKey, String lastKey, float scoreMax, int charactersMin) {

        List<Suggestion> entries() {
            List<Suggestion> entries = new ArrayList<>();
            for (int at = 0; at < blob.length(); at += entries.getLast().bytes()) {
                entries.add(new Suggestion(blob, at));
            }
            return entries;
        }

        long heapBytes() {
            return 160 + 2L * (firstKey.length() + lastKey.length());
        }
    }

    private final NavigableMap<String, Page> byLastKey = new TreeMap<>();
    private long size;
    private long heapBytes = 96;

    /** Returns the pages in order, without those whose keys are all smaller. */
    Collection<Page> pagesFrom(String key) {
        return byLastKey.tailMap(key).values();
    }

    /** Replaces the suggestion that has this text, as {@link Map#compute} does. Ignores a text that is not storable. */
    void compute(byte[] text, UnaryOperator<@Nullable Suggestion> change) {
        if (!Suggestion.isStorable(text)) {
            return;
        }
        Suggestion wanted = Suggestion.of(text, 0, new byte[0]);
        Map.Entry<String, Page> ceiling = byLastKey.ceilingEntry(wanted.key());
        Map.Entry<String, Page> old = ceiling == null ? byLastKey.lastEntry() : ceiling;
        List<Suggestion> entries =
                old == null ? new ArrayList<>() : old.getValue().entries();
        size -= entries.size();
        int index = Collections.binarySearch(entries, wanted, Comparator.comparing(Suggestion::key));
        Suggestion next = change.apply(index < 0 ? null : entries.remove(index));
        if (next != null) {
            entries.add(index < 0 ? -index - 1 : index, next);
        }
        store(entries);
        if (old != null) {
            byLastKey.remove(old.getKey(), old.getValue());
            heapBytes -= old.getValue().heapBytes();
            old.getValue().blob().free();
        }
    }

    private void store(List<Suggestion> entries) {
        int bytes = entries.stream().mapToInt(Suggestion::bytes).sum();
        if (entries.size() > (bytes > PAGE_BYTES_MAX ? 1 : PAGE_ENTRIES_MAX)) {
            store(entries.subList(0, entries.size() / 2));
            store(entries.subList(entries.size() / 2, entries.size()));
        } else if (!entries.isEmpty()) {
            Blob blob = memory().allocate(bytes);
            float scoreMax = 0;
            int charactersMin = Integer.MAX_VALUE;
            int at = 0;
            for (Suggestion entry : entries) {
                blob.write(at, entry.blob(), entry.at(), entry.bytes());
                at += entry.bytes();
                scoreMax = Math.max(scoreMax, entry.score());
                charactersMin = Math.min(charactersMin, entry.characters());
            }
            Page page =
                    new Page(blob, entries.getFirst().key(), entries.getLast().key(), scoreMax, charactersMin);
            byLastKey.put(page.lastKey(), page);
            size += entries.size();
            heapBytes += page.heapBytes();
        }
    }

    @Override
    public Value copy() {
        Dictionary copy = new Dictionary();
        copy.allocateLike(this);
        byLastKey.values().forEach(page -> copy.store(page.entries()));
        return copy;
    }

    @Override
    public Value successor() {
        Dictionary next = new Dictionary();
        next.inheritMemory(this);
        next.byLastKey.putAll(byLastKey);
        next.size = size;
        next.heapBytes = heapBytes;
        return next;
    }

    @Override
    public void digest(ValueDigest digest) {
        for (Page page : byLastKey.values()) {
            page.entries().forEach(entry -> digest.ordered(entry.blob(), entry.at(), entry.bytes()));
        }
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String typeName() {
        return DictionaryType.NAME;
    }

    @Override
    public String encoding() {
        return "raw";
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long memoryBytes() {
        return heapBytes + blobBytes();
    }
}
