/**
 * The rules of a data node that obeys a map: its role, the committed offset and the in-sync set. Pure functions without
 * a clock or I/O; the store calls them on its event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.topology.quorum;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
