/**
 * Queries for the state that INFO does not show: settings that block writes, write pauses, and cluster mode's shards. In: a view of all nodes
 * every second. Out: updates to the {@link dev.vedette.console.observe.DeploymentState}. No query changes a node.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.probe;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
