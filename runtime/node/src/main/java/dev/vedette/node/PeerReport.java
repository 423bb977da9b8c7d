package dev.vedette.node;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of polling one node.
 *
 * @param settings the options that all nodes must share
 * @param runId differs for each start of the process
 * @param seen the {@link StartRules#seen} of the node's last poll
 * @param empty whether it is certain that the node has no data now
 * @param group null until the node has joined
 * @param shared null from a sentinel that is not a node, or if the node refused to return them
 */
record PeerReport(
        String host,
        String settings,
        boolean witness,
        String runId,
        String seen,
        DataSummary data,
        boolean empty,
        @Nullable GroupView group,
        @Nullable Shared shared) {

    private static final String PEERS = "--peers ";

    /** @param secretIds identify the node's cluster secrets */
    record Shared(List<String> secretIds, GroupSettings settings) {}

    /** Returns false for a plain sentinel that also monitors the group. */
    boolean isNode() {
        return !settings.isEmpty();
    }

    /** Returns the settings that must be equal even after the founding. */
    String lastingSettings() {
        return settings.replaceFirst("^" + PEERS + "\\S+ ", "");
    }

    /** Returns whether the node would found a group without that host. */
    boolean omits(String other) {
        return settings.startsWith(PEERS)
                && !List.of(settings.split("[ ,]", -1)).contains(other);
    }
}
