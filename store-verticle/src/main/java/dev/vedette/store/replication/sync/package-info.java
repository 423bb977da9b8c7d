/**
 * Applies the replication verticle's messages to the store, including the full sync that replaces the dataset.
 *
 * <p>Input: {@code ToStore} records, the master's stream and its RDB. Output: a changed or replaced dataset, and
 * replies to the requests. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.replication.sync;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
