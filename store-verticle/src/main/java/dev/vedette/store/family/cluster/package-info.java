/**
 * The commands of cluster mode, which build on {@link dev.vedette.store.cluster}, and MODULE, which replies like a
 * redis-server without modules.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
