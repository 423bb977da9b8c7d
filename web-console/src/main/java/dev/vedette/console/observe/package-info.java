/**
 * Builds the console's view of the deployment. In: {@link dev.vedette.wire.bus.NodeStatus} and {@link
 * dev.vedette.wire.bus.SentinelEvent} records, from the clustered event bus or from polling. Out: the immutable {@link
 * dev.vedette.health.view.DeploymentView}.
 *
 * <p>Thread: the console's event loop owns all mutable state.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.observe;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
