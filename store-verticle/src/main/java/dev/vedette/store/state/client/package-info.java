/**
 * The tables that span all clients: the registry, WATCH, blocked keys, pub/sub, client tracking and pauses.
 *
 * <p>Input: clients' requests and key changes. Output: messages and invalidations in sessions' reply buffers, failed
 * transactions and ready keys. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
