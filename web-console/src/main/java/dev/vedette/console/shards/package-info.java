/**
 * Rebalances, resizes and backs up a cluster. In: API requests. Out: calls of {@link dev.vedette.console.shards.ClusterTools},
 * progress and audit entries.
 *
 * <p>Thread: the console's event loop. Each call of the tools blocks a thread of its own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.shards;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
