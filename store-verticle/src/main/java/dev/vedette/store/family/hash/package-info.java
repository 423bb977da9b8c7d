/**
 * Hash commands, including field expiry.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Runs on
 * the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.hash;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
