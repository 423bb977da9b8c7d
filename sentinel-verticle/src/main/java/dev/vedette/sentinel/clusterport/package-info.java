/**
 * Hosts the controller in a cluster-mode server. Inputs: requests on the cluster port, and the store's {@code ToVoter} records. Outputs: requests to
 * other nodes. Runs on the store's event loop; only the Raft group has threads of its own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.clusterport;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
