/**
 * Ties the keyspace to its change stream, and to the state of replication and persistence.
 *
 * <p>Input: key changes from commands, expiry and eviction. Output: notifications to the client tables, and deletions
 * in the change stream. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.dataset;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
