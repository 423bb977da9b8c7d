/**
 * The reply gate, which holds client output until the readers of the change stream have passed the changes that it may
 * reflect.
 *
 * <p>Input: replies and messages from connections, and progress from the readers (AOF, replicas). Output: the same
 * bytes in the same order, or a request to close the connection. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.gate;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
