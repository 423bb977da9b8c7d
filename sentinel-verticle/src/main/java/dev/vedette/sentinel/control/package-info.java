/**
 * The controller's I/O in a real process: the event loop's clock, RESP links to data nodes, and the two carriers between voters. Nothing here depends
 * on Sentinel's monitoring. One event loop owns each object.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.control;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
