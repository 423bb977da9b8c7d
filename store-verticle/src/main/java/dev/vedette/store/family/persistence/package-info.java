/**
 * Commands for saving and shutdown.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call} or a shutdown signal. Output: replies, and requests to save,
 * rewrite the AOF or exit. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.persistence;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
