package dev.vedette.wire.rdb;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The Redis modules whose data types are built in here. Another server's version does not determine them: Redis 8 can be
 * built without modules, and older servers and Valkey can load them.
 */
@ApiStatus.Internal
public enum BundledModule {
    /** Valkey's Bloom module has only the BF commands, with other hash functions, and must not pass the probe. */
    BLOOM("Redis's bloom module", "TDIGEST.MAX"),
    JSON("a JSON module", "JSON.GET"),
    /** Valkey's JSON module lacks this command. */
    JSON_MERGE("Redis's JSON module", "JSON.MERGE"),
    SUGGESTIONS("a search module with suggestions", "FT.SUGLEN"),
    TIME_SERIES("Redis's time series module", "TS.INFO"),
    VECTOR_SETS("Redis's vector set module", "VCARD"),
    ARRAYS("the array commands of Redis 8.8", "ARLEN"),
    /** Redis has the same commands, but cannot load a {@link DefinitionRecord}. So a replica must announce this one. */
    SEARCH("Vedette with search", null);

    /** The modules that Redis's can replace, and that a {@link #probe} therefore finds. */
    public static final Set<BundledModule> PROBED =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(SEARCH)));

    private final String description;
    private final @Nullable String probe;

    BundledModule(String description, @Nullable String probe) {
        this.description = description;
        this.probe = probe;
    }

    /** Returns a command that a server has only if it has the module. Only for {@link #PROBED} modules. */
    public String probe() {
        return Objects.requireNonNull(probe);
    }

    public Requirement requirement(String subject) {
        return new Requirement(subject, this == SEARCH ? null : includedSince(), null, this);
    }

    private ServerVersion includedSince() {
        return ServerVersion.redis(8, this == ARRAYS ? 8 : 0);
    }

    /** Returns the {@link #PROBED} modules in the official build of a server. */
    public static Set<BundledModule> includedIn(ServerVersion version) {
        return PROBED.stream()
                .filter(module -> version.meets(module.requirement("")))
                .collect(Collectors.toSet());
    }

    /** Returns the module that provides a write command, named in upper case, or null. */
    public static @Nullable BundledModule ofCommand(String name) {
        int dot = name.indexOf('.');
        if (dot < 0) {
            return switch (name) {
                case "VADD", "VREM", "VSETATTR" -> VECTOR_SETS;
                case "ARSET", "ARMSET", "ARDEL", "ARDELRANGE", "ARINSERT", "ARRING", "ARSEEK" -> ARRAYS;
                default -> null;
            };
        }
        return switch (name.substring(0, dot)) {
            case "BF", "CF", "CMS", "TOPK", "TDIGEST" -> BLOOM;
            case "TS" -> TIME_SERIES;
            case "JSON" -> name.equals(JSON_MERGE.probe) ? JSON_MERGE : JSON;
            case "FT", "_FT" -> name.startsWith("FT.SUG") ? SUGGESTIONS : SEARCH;
            default -> null;
        };
    }

    @Override
    public String toString() {
        return description;
    }
}
