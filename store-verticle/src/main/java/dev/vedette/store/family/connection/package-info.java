/**
 * Commands for the caller's connection and for managing other clients.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and changes to client sessions. Runs on the
 * store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
