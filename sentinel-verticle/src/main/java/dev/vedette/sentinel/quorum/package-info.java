/**
 * Quorum mode in the sentinel: one Raft group per monitored master.
 *
 * <p>Input: the nodes' INFO and reports, committed maps, the peers' statuses and operator commands. Output: proposals,
 * maps for the nodes, and a {@link dev.vedette.sentinel.decide.QuorumView} for the state machine. The verticle's event loop
 * owns this package. The classes named {@code *Rules} and {@code KnownMaps} are pure.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.quorum;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
