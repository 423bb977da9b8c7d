/**
 * Holds the state that extensions keep outside of keys, and implements their view of the server.
 *
 * <p>Input: changes of database 0, and loaded definitions. Output: changed keys, old content, memory usage and backpressure.
 * Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.extension;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
