/**
 * Pub/Sub commands.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: replies to the caller and messages to subscribers. Runs
 * on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.pubsub;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
