/**
 * Time-limited observation of a node's traffic: MONITOR, subscriptions and hot keys. In: requests that name a node and
 * a duration. Out: a stream of JSON lines, or access counts per key.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.traffic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
