/**
 * Executes the effects produced by {@code decide}, in order. No effect runs before the state it depends on is fsynced.
 *
 * <p>Input: {@link dev.vedette.sentinel.decide.Effect}s. Output: commands to data nodes, ballots in the Hazelcast map,
 * event-bus records and script processes. The verticle's event loop owns this package; scripts are started on a worker
 * thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.act;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
