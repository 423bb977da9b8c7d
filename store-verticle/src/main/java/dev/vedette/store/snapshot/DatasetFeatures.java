package dev.vedette.store.snapshot;

import dev.vedette.bus.local.SnapshotContents;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.keyspace.Value;
import dev.vedette.store.keyspace.ValueFeature;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.rdb.DataFeature;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the features that a server needs to load a value or a snapshot. */
public final class DatasetFeatures {

    private static final Pattern LIBRARY_NAME = Pattern.compile("#![^\\n]*?\\bname=[\"']?(\\w{1,200})");

    private static final int DESCRIBED_KEY_BYTES_MAX = 200;

    private DatasetFeatures() {}

    /** Returns the features of the given contents, each with a description of one key or library that uses it. */
    public static Map<DataFeature, String> of(
            SnapshotContents contents, Keyspace keyspace, List<byte[]> libraries, long nowMillis) {
        Map<DataFeature, String> used = new EnumMap<>(DataFeature.class);
        if (contents.hasKeys()) {
            for (ValueFeature feature : ValueFeature.values()) {
                for (int number = 0; number < keyspace.databaseCount() && !used.containsKey(inRdb(feature)); number++) {
                    byte[] key = keyspace.database(number).keyWith(feature, nowMillis);
                    if (key != null) {
                        used.put(inRdb(feature), describeKey(key, number));
                    }
                }
            }
        }
        if (contents != SnapshotContents.NOTHING) {
            for (byte[] code : libraries) {
                DataFeature.ofLibrary(code).forEach(feature -> used.putIfAbsent(feature, describeLibrary(code)));
            }
        }
        return used;
    }

    /** Returns the features of one value at the given time. */
    static Set<DataFeature> of(Value value, long nowMillis) {
        Set<ValueFeature> features = value.features(nowMillis);
        if (features.isEmpty()) {
            return Set.of();
        }
        Set<DataFeature> used = EnumSet.noneOf(DataFeature.class);
        features.forEach(feature -> used.add(inRdb(feature)));
        return used;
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

    /** Names a key for a one-line message. A long name is shortened. */
    public static String describeKey(byte[] key, int database) {
        int shown = Math.min(key.length, DESCRIBED_KEY_BYTES_MAX);
        return "key " + Quoting.quote(Arrays.copyOf(key, shown)) + (shown < key.length ? "..." : "") + " in database "
                + database;
    }

    /** Names a function library for a one-line message. */
    public static String describeLibrary(byte[] code) {
        Matcher name = LIBRARY_NAME.matcher(ByteText.of(code));
        return name.lookingAt() ? "function library \"" + name.group(1) + '"' : "an unnamed function library";
    }
}
