/**
 * The decisions of the two masters in an atomic slot migration, as pure functions from a state and an event to a new
 * state and effects. The store performs the effects; the simulation runs the same functions.
 *
 * <p>The map decides every migration: it lists one from Begin until either Commit or Abort.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.topology.migration;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
