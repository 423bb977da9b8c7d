/**
 * The control plane of cluster mode. Every server with {@code cluster-enabled yes} runs a {@link
 * dev.vedette.sentinel.cluster.ClusterVoter}; up to five of them vote in the Raft group that holds the map.
 *
 * <p>Input: requests on the cluster port, the store's {@code ToVoter} records, and the reports of all nodes. Output:
 * changes of the map, and committed maps for the nodes. {@code FailureRules} and {@code VoterRules} are pure. Everything
 * else runs on the store's event loop; only the Raft group has threads of its own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
