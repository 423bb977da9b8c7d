/**
 * A client as seen by commands: its identity, settings, transaction and subscriptions.
 *
 * <p>Input: the client's commands. Output: its state. This package does no I/O: the connection package backs a
 * {@link dev.vedette.store.state.session.Session} with a Netty channel, and tests back it with a byte array. Thread: the
 * store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.session;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
