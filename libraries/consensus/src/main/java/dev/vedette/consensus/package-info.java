/**
 * Replicates the map in an Apache Ratis group.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.consensus;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
