package dev.vedette.launcher.group;

import org.jspecify.annotations.Nullable;

/**
 * The result of polling one node.
 *
 * @param settings the options that all nodes must share
 * @param runId differs for each start of the process
 * @param seen the {@link StartRules#seen} of the node's last poll
 * @param empty whether it is certain that the node has no data now
 * @param group null until the node has joined
 */
record PeerReport(
        String host,
        String settings,
        boolean witness,
        String runId,
        String seen,
        DataSummary data,
        boolean empty,
        @Nullable GroupView group) {}
