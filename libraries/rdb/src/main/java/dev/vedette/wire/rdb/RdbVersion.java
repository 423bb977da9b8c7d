package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_2;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_3;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_4;
import static dev.vedette.wire.rdb.RdbFormat.TYPE_STREAM_LISTPACKS_5;
import static dev.vedette.wire.rdb.ServerVersion.redis;
import static dev.vedette.wire.rdb.ServerVersion.valkey;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** The formats that {@link RdbWriter} can write. */
@ApiStatus.Internal
public enum RdbVersion {
    /** Version 9 as Redis 5 and 6 write it: streams lack their counters. */
    REDIS_5(9, TYPE_STREAM_LISTPACKS),
    /** Version 9 with the streams of Redis 7.0. Redis 5 loads it unless it contains streams or function libraries. */
    BASELINE(RdbFormat.VERSION_WRITTEN, TYPE_STREAM_LISTPACKS_2),
    REDIS_7_0(10, TYPE_STREAM_LISTPACKS_2),
    /** Also the format of Valkey 7.2 to 8.1. */
    REDIS_7_2(11, TYPE_STREAM_LISTPACKS_3),
    REDIS_7_4(RdbFormat.VERSION_WITH_EXPIRING_FIELDS, TYPE_STREAM_LISTPACKS_3),
    REDIS_8_6(13, TYPE_STREAM_LISTPACKS_4),
    REDIS_8_8(14, TYPE_STREAM_LISTPACKS_5),
    VALKEY_9(RdbFormat.VERSION_VALKEY_9, TYPE_STREAM_LISTPACKS_3);

    private final int number;
    private final int streamType;

    RdbVersion(int number, int streamType) {
        this.number = number;
        this.streamType = streamType;
    }

    /** Returns the number in a file's header and in a DUMP payload's footer. */
    public int number() {
        return number;
    }

    int streamType() {
        return streamType;
    }

    String header() {
        return String.format(Locale.ROOT, this == VALKEY_9 ? "VALKEY%03d" : "REDIS%04d", number);
    }

    /** Returns true if the format can encode the feature. */
    public boolean holds(DataFeature feature) {
        return switch (feature) {
            case FIELD_TTL, FAR_FIELD_TTL -> number >= REDIS_7_4.number;
            case STREAM_IDEMPOTENCE -> streamType >= TYPE_STREAM_LISTPACKS_4;
            case STREAM_NACK, ARRAY -> this == REDIS_8_8;
            case VECTOR_SET, PROBABILISTIC_TYPE, JSON_TYPE, TIME_SERIES, SUGGESTIONS, SEARCH_INDEX, SERVER_LUA_API ->
                true;
        };
    }

    /**
     * Returns the oldest format that holds all the features. Redis's formats are preferred, except for field TTLs that
     * only Valkey loads.
     */
    public static RdbVersion oldestFor(Set<DataFeature> features) {
        if (features.contains(DataFeature.FAR_FIELD_TTL) && features.stream().allMatch(VALKEY_9::holds)) {
            return VALKEY_9;
        }
        for (RdbVersion version : List.of(BASELINE, REDIS_7_4, REDIS_8_6)) {
            if (features.stream().allMatch(version::holds)) {
                return version;
            }
        }
        return REDIS_8_8;
    }

    /** Returns the newest format that the server loads. */
    public static RdbVersion of(ServerVersion server) {
        if (server.product() == ServerVersion.Product.VALKEY) {
            return server.isAtLeast(valkey(9, 0)) ? VALKEY_9 : REDIS_7_2;
        } else if (server.equals(ServerVersion.VEDETTE) || server.isAtLeast(redis(8, 8))) {
            return REDIS_8_8;
        } else if (server.isAtLeast(redis(8, 6))) {
            return REDIS_8_6;
        } else if (server.isAtLeast(redis(7, 4))) {
            return REDIS_7_4;
        } else if (server.isAtLeast(redis(7, 2))) {
            return REDIS_7_2;
        }
        return server.isAtLeast(redis(7, 0)) ? REDIS_7_0 : REDIS_5;
    }
}
