/**
 * Memory accounting, the limits of tables, and the eviction of keys and clients.
 *
 * <p>Input: the sizes of the dataset, the clients and the process, and the memory limits. Output: used_memory,
 * evictions, and whether commands that need memory must be rejected. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.memory;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
