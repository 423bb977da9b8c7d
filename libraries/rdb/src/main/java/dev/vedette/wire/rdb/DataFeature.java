package dev.vedette.wire.rdb;

import static dev.vedette.wire.rdb.ServerVersion.redis;
import static dev.vedette.wire.rdb.ServerVersion.valkey;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The kinds of data that Redis 7.0 cannot hold. They decide the {@link RdbVersion} of a dump and who can load it. */
@ApiStatus.Internal
public enum DataFeature {
    FIELD_TTL("a hash field TTL", redis(7, 4), valkey(9, 0)),
    /** A field that expires after 2^48 - 1 ms, the latest time that Redis loads from a dump. */
    FAR_FIELD_TTL("a hash field TTL that ends after the year 10889", null, valkey(9, 0)),
    STREAM_IDEMPOTENCE("idempotent stream producers or XCFGSET settings", redis(8, 6), null),
    STREAM_NACK("stream entries released by XNACK", redis(8, 8), null),
    ARRAY("the type array", redis(8, 8), null),
    VECTOR_SET("the type vectorset", redis(8, 0), null),
    PROBABILISTIC_TYPE(BundledModule.BLOOM.requirement("a probabilistic type")),
    JSON_TYPE(BundledModule.JSON.requirement("a JSON document")),
    SUGGESTIONS(BundledModule.SUGGESTIONS.requirement("a suggestion dictionary")),
    TIME_SERIES(BundledModule.TIME_SERIES.requirement("a time series")),
    SEARCH_INDEX(BundledModule.SEARCH.requirement("a definition in Vedette's format")),
    /** A function library that fails to load where Lua has no {@code server} table. */
    SERVER_LUA_API("a call of server.register_function", null, valkey(7, 2));

    private static final Pattern SERVER_CALL = Pattern.compile("(?<![\\w.])server\\s*\\.\\s*register_function");
    /** Portable libraries define the name themselves: {@code local server = redis}. */
    private static final Pattern SERVER_DEFINITION = Pattern.compile("local\\s+server\\b");

    @SuppressWarnings("ImmutableEnumChecker") // a record of immutable values
    private final Requirement requirement;

    DataFeature(String subject, @Nullable ServerVersion redis, @Nullable ServerVersion valkey) {
        this(new Requirement(subject, redis, valkey));
    }

    DataFeature(Requirement requirement) {
        this.requirement = requirement;
    }

    public Requirement requirement() {
        return requirement;
    }

    /** Returns the feature of a module type, or null if it is not known which servers have the type. */
    public static @Nullable DataFeature ofModuleType(String name) {
        return switch (name) {
            case "vectorset" -> VECTOR_SET;
            case "MBbloom--", "MBbloomCF", "CMSk-TYPE", "TopK-TYPE", "TDIS-TYPE" -> PROBABILISTIC_TYPE;
            case "ReJSON-RL" -> JSON_TYPE;
            case "TSDB-TYPE" -> TIME_SERIES;
            case "trietype0" -> SUGGESTIONS;
            default -> null;
        };
    }

    /** Returns the features of a function library, judged by its source text. */
    public static Set<DataFeature> ofLibrary(byte[] code) {
        String text = new String(code, StandardCharsets.ISO_8859_1);
        return SERVER_CALL.matcher(text).find()
                        && !SERVER_DEFINITION.matcher(text).find()
                ? Set.of(SERVER_LUA_API)
                : Set.of();
    }
}
