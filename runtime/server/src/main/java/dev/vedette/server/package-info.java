/**
 * Runs a server or a sentinel as its Redis counterpart would: with a banner, a PID file and a graceful shutdown.
 *
 * <p>Input: a parsed configuration. Output: futures that complete when it is serving and when it has shut down. Called
 * from the main thread; a server's verticles share one event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.server;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
