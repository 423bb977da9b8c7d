/**
 * Node details beyond INFO: clients, slow log, latency and configuration. In: requests that name a node. Out: JSON
 * built from the node's replies, without secrets.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.inspect;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
