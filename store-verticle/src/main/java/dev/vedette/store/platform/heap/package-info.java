/**
 * Watches the Java heap and returns unused memory to the OS.
 *
 * <p>Input: heap usage and the command count, once a second. Output: garbage collections that shrink the heap. Thread:
 * the store's event loop decides; a background thread runs a compaction. The event loop
 * itself causes the young collections that free large arrays, and those that measure a nearly full heap.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform.heap;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
