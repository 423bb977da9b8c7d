/**
 * Encodes a client's replies as RESP2 or RESP3, and buffers them until its connection takes them.
 *
 * <p>Input: the values of a reply. Output: bytes. This package does no I/O. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.reply;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
