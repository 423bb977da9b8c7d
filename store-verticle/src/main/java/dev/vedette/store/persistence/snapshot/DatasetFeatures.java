package dev.vedette.store.persistence.snapshot;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.ModuleKeys;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.syntax.DataNames;
import dev.vedette.wire.rdb.DataFeature;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the features that a server needs to load a value or a snapshot. */
public final class DatasetFeatures {

    private DatasetFeatures() {}

    /** Returns the features of the given contents, each with a description of one key, library or index that uses it. */
    public static Map<DataFeature, String> of(
            SnapshotContents contents,
            Keyspace keyspace,
            List<byte[]> libraries,
            List<byte[][]> definitions,
            long nowMillis) {
        Map<DataFeature, String> used = new EnumMap<>(DataFeature.class);
        if (contents.hasKeys()) {
            for (ValueFeature feature : ValueFeature.values()) {
                for (int number = 0; number < keyspace.databaseCount() && !used.containsKey(inRdb(feature)); number++) {
                    byte[] key = keyspace.database(number).keyWith(feature, nowMillis);
                    if (key != null) {
                        used.put(inRdb(feature), DataNames.describeKey(key, number));
                    }
                }
            }
            for (int number = 0; number < keyspace.databaseCount(); number++) {
                addModules(keyspace.database(number), used);
            }
            if (!definitions.isEmpty()) {
                used.put(DataFeature.SEARCH_INDEX, ModuleRecords.describe(definitions.getFirst()));
            }
        }
        if (contents != SnapshotContents.NOTHING) {
            for (byte[] code : libraries) {
                DataFeature.ofLibrary(code)
                        .forEach(feature -> used.putIfAbsent(feature, DataNames.describeLibrary(code)));
            }
        }
        return used;
    }

    private static void addModules(Database database, Map<DataFeature, String> used) {
        for (ModuleKeys.OfType keys : database.moduleTypes()) {
            DataFeature feature = DataFeature.ofModuleType(keys.typeName());
            byte[] key = keys.exampleKey();
            if (feature != null && feature.requirement().module() != null) {
                used.putIfAbsent(
                        feature,
                        key == null
                                ? "a key of type " + keys.typeName() + " in database " + database.number()
                                : DataNames.describeKey(key, database.number()));
            }
        }
    }

    /** Returns the features of one value at the given time. */
    static Set<DataFeature> of(Value value, long nowMillis) {
        Set<ValueFeature> features = value.features(nowMillis);
        if (features.isEmpty()) {
            return Set.of();
        }
        return features.stream().map(DatasetFeatures::inRdb).collect(Collectors.toUnmodifiableSet());
    }

    private static DataFeature inRdb(ValueFeature feature) {
        return switch (feature) {
            case FIELD_TTL -> DataFeature.FIELD_TTL;
            case FAR_FIELD_TTL -> DataFeature.FAR_FIELD_TTL;
            case STREAM_IDEMPOTENCE -> DataFeature.STREAM_IDEMPOTENCE;
            case STREAM_NACK -> DataFeature.STREAM_NACK;
            case ARRAY -> DataFeature.ARRAY;
            case VECTOR_SET -> DataFeature.VECTOR_SET;
        };
    }
}
