package dev.vedette.topology.local;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** From the store to the voter of the same server. Requests are answered with a string, within {@link #TIMEOUT_MS}. */
public sealed interface ToVoter {

    long TIMEOUT_MS = 150_000;

    /** The options of CLUSTER FAILOVER. */
    enum FailoverMode {
        DEFAULT,
        FORCE,
        TAKEOVER
    }

    /**
     * CLUSTER MEET. Answered when both nodes are in one cluster, so that a client's next MEET cannot found a second one,
     * or at once if the other node is unreachable.
     */
    record Meet(String host, int clusterPort) implements ToVoter {}

    /** CLUSTER FAILOVER on a replica. Answered when the failover has started. */
    record Failover(FailoverMode mode) implements ToVoter {}

    /** CLUSTER RECOVER-VOTERS. */
    record RecoverVoters(boolean force) implements ToVoter {}

    /**
     * CLUSTER RECOVER-SHARD, for this node's shard. SENTINEL QUORUM RECOVER-SHARD has the same arguments.
     *
     * @param host with {@code port}, the server to promote, or null for the best copy
     */
    record RecoverShard(@Nullable String host, int port, boolean force, boolean dryRun) implements ToVoter {
        public RecoverShard(boolean force) {
            this(null, 0, force, false);
        }

        /** Parses {@code [host port] [FORCE] [DRYRUN]}. Returns null for a syntax error. */
        public static @Nullable RecoverShard parse(List<String> arguments) {
            boolean named = arguments.size() >= 2 && arguments.get(1).matches("[0-9]{1,5}");
            int port = named ? Integer.parseInt(arguments.get(1)) : 0;
            List<String> options = arguments.stream()
                    .skip(named ? 2 : 0)
                    .map(option -> option.toLowerCase(Locale.ROOT))
                    .toList();
            if (!Set.of("force", "dryrun").containsAll(options) || (named && (port == 0 || port > 65535))) {
                return null;
            }
            return new RecoverShard(
                    named ? arguments.getFirst() : null, port, options.contains("force"), options.contains("dryrun"));
        }
    }

    /** CLUSTER RAISE-FEATURE-LEVEL. */
    record RaiseFeatureLevel() implements ToVoter {}

    /** CLUSTER VOTERS. Answered with lines in the format of INFO. */
    record Status() implements ToVoter {}

    /** CLUSTER DISCOVER. Answered with one {@code host:port} line for each server in the Hazelcast cluster. */
    record Discover() implements ToVoter {}
}
