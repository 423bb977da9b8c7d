/**
 * Commands that clients and tools use to detect cluster mode and modules. Neither is supported, so the commands reply
 * like a redis-server that runs without them.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
