/**
 * Threading primitives: kernel scheduling hints, nested event-loop iterations and batched queues between threads.
 *
 * <p>Input: opaque records from one thread. Output: the same records, in order, on another. Each class documents which
 * threads may use it.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform.thread;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
