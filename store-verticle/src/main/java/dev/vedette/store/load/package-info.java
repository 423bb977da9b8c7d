/**
 * Loads the dataset from the AOF or the RDB file at start-up, and from the AOF for DEBUG LOADAOF.
 *
 * <p>Input: the RDB file, or the files that the AOF manifest lists. Output: the dataset, and the replication position
 * that the files end at. Thread: the store's event loop; worker threads read the files.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.load;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
