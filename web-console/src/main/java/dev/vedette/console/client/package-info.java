/**
 * A Redis client for one node, for the duration of an HTTP request. In: commands, one byte per char. Out: replies, or a
 * {@link dev.vedette.console.api.Refusal} that names the node and the cause.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
