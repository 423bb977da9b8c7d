package dev.vedette.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How a client recognizes a sharded group of nodes, and finds one of its servers. */
public final class ShardedGroups {
    /** The field of a server's INFO and CLUSTER INFO that has the group's ID. */
    public static final String INFO_FIELD = "cluster_group_id";

    /** The field of a sentinel's INFO that has the {@code host:port} of a running server. */
    public static final String SEED_FIELD = "node_seed";

    /** The reason why a server or a slot cannot be placed by hand. */
    public static final String PLACED_BY_VOTERS =
            "This group of nodes places its servers and slots itself. Use 'vedette group set shards' or 'vedette group remove'";

    private static final String START =
            "SHARDED This group has no single master. Use a Redis Cluster client, and connect it to ";

    private ShardedGroups() {}

    public static String masterPortError(String seed) {
        return START + seed;
    }

    /** Returns the {@code host:port} in a text that contains such an error, or null. */
    public static @Nullable String seedIn(@Nullable String text) {
        Matcher seed = Pattern.compile(Pattern.quote(START) + "(\\S+:[0-9]+)").matcher(String.valueOf(text));
        return seed.find() ? seed.group(1) : null;
    }
}
