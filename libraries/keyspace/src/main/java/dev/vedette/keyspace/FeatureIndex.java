package dev.vedette.keyspace;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one database that may use a {@link ValueFeature}, so that a snapshot can choose its format before it scans.
 * Keys are added eagerly and removed lazily. {@link FieldExpiry} already tracks the hashes with field TTLs.
 */
@SuppressWarnings("ByteBufferBackingArray") // every buffer wraps a whole key
final class FeatureIndex {

    private static final int CLEANUP_SIZE_MIN = 1024;

    private final Map<ValueFeature, Set<ByteBuffer>> keys = new EnumMap<>(ValueFeature.class);
    private int additionsUntilCleanup = CLEANUP_SIZE_MIN;

    /** Records all features of a stored entry. */
    void add(Database database, Entry entry) {
        for (ValueFeature feature : entry.value.features(0)) {
            add(database, entry.key, feature);
        }
    }

    /** Records that the key uses the feature. The array must not be modified afterwards. */
    void add(Database database, byte[] key, ValueFeature feature) {
        if (feature == ValueFeature.FIELD_TTL
                || !keys.computeIfAbsent(feature, first -> new LinkedHashSet<>())
                        .add(ByteBuffer.wrap(key))
                || --additionsUntilCleanup > 0) {
            return;
        }
        additionsUntilCleanup = CLEANUP_SIZE_MIN;
        keys.forEach((indexed, names) -> {
            names.removeIf(name -> !uses(database, name, indexed, 0));
            additionsUntilCleanup += names.size();
        });
    }

    /** Returns a key that uses the feature at the given time, or null. */
    byte @Nullable [] find(Database database, ValueFeature feature, long nowMillis) {
        if (feature == ValueFeature.FIELD_TTL) {
            return database.content().fieldExpiry.anyKey(database);
        }
        Set<ByteBuffer> candidates = keys.getOrDefault(feature, Set.of());
        for (Iterator<ByteBuffer> names = candidates.iterator(); names.hasNext(); ) {
            ByteBuffer name = names.next();
            if (uses(database, name, feature, nowMillis)) {
                return name.array();
            }
            // Keep a key whose feature has only expired, in case the clock is set back.
            if (!uses(database, name, feature, 0)) {
                names.remove();
            }
        }
        return null;
    }

    private static boolean uses(Database database, ByteBuffer name, ValueFeature feature, long nowMillis) {
        return database.peekRaw(name.array(), 0, name.capacity()) instanceof Entry entry
                && entry.value.features(nowMillis).contains(feature);
    }
}
