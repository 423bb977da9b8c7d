/**
 * Commands for keys of any type: existence, renaming, expiry, scanning, sorting, serialization and migration.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Runs on
 * the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.key;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
