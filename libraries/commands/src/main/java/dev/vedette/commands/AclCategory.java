package dev.vedette.commands;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ACL command categories. READ, WRITE, FAST, SLOW and a few others are derived from a command's flags instead of
 * being declared.
 */
public enum AclCategory {
    KEYSPACE,
    READ,
    WRITE,
    SET,
    SORTEDSET,
    LIST,
    HASH,
    STRING,
    BITMAP,
    HYPERLOGLOG,
    GEO,
    STREAM,
    PUBSUB,
    ADMIN,
    FAST,
    SLOW,
    BLOCKING,
    DANGEROUS,
    CONNECTION,
    TRANSACTION,
    SCRIPTING,

    // The categories of Redis's modules. ACL rules may always name them; see ForeignCommands.
    SEARCH,
    JSON,
    TIMESERIES,
    BLOOM,
    CUCKOO,
    TOPK,
    CMS,
    TDIGEST,
    VECTORSET,
    ARRAY;

    /** The categories that every server has, even without a command in them. */
    public static final Set<AclCategory> BUILT_IN = Collections.unmodifiableSet(EnumSet.range(KEYSPACE, SCRIPTING));

    /** Returns the name used after {@code @} in ACL rules. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Finds a category by name, ignoring case. Returns null if it is unknown. */
    public static @Nullable AclCategory named(String name) {
        for (AclCategory category : values()) {
            if (category.word().equalsIgnoreCase(name)) {
                return category;
            }
        }
        return null;
    }
}
