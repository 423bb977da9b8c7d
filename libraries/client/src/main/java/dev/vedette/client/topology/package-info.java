/**
 * Reads topologies for all code outside the servers: typed replies of SENTINEL and CLUSTER, and the rule that chooses a master. All are pure functions.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.client.topology;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
