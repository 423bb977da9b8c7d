/**
 * Assembles, starts and stops the verticles of a server or a sentinel, and runs the JIT warm-up.
 *
 * <p>Input: a parsed configuration. Output: futures that complete when the node is serving and when it has shut down.
 * Called from the main thread; a node's verticles share one event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.launcher.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
