/**
 * Hosts the controller in a sentinel, once for each master in quorum mode. Inputs: the nodes' INFO, the state machine's view and its promotions, and
 * other sentinels' requests. Output: a {@code QuorumView} for the state machine. The verticle's event loop owns this package.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.quorum;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
