/**
 * Listening to a node for a bounded time: MONITOR, subscriptions, and the hottest keys. In: requests that name a node and a
 * duration. Out: a stream of JSON lines, or a count of what was heard.
 *
 * <p>Thread: the console's event loop.
 */
@NullMarked
package dev.vedette.console.traffic;

import org.jspecify.annotations.NullMarked;
