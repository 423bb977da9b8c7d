/**
 * The commands of cluster mode, which build on {@link dev.vedette.store.sharding}.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.sharding;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
