package dev.vedette.keyspace;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of each module type in one database, so that a master knows which modules a replica needs. Unlike
 * {@link FeatureIndex} it takes no memory per key, because every key of a database may have such a type.
 */
public final class ModuleKeys {

    /** The keys of one type. There is at least one. */
    public static final class OfType {
        private final String typeName;
        private long count;
        private @Nullable Entry example;

        private OfType(String typeName) {
            this.typeName = typeName;
        }

        public String typeName() {
            return typeName;
        }

        /** Returns one of the keys, or null if the one that was stored last has been removed. */
        public byte @Nullable [] exampleKey() {
            return example == null ? null : example.key;
        }
    }

    private final Map<String, OfType> types = new HashMap<>();

    final TermIndex terms = new TermIndex();

    ModuleKeys() {}

    void added(Entry entry) {
        if (entry.value.type() == ValueType.MODULE) {
            OfType keys = types.computeIfAbsent(entry.value.typeName(), OfType::new);
            keys.count++;
            keys.example = entry;
            entry.value.storedUnder(entry.key);
            terms.add(entry);
        }
    }

    void removed(Entry entry) {
        OfType keys = entry.value.type() == ValueType.MODULE ? types.get(entry.value.typeName()) : null;
        if (keys == null) {
            return;
        }
        terms.remove(entry);
        if (--keys.count == 0) {
            types.remove(keys.typeName);
        } else if (keys.example == entry) {
            keys.example = null;
        }
    }

    Collection<OfType> types() {
        return Collections.unmodifiableCollection(types.values());
    }
}
