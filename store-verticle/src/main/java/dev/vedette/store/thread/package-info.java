/**
 * Threading primitives: kernel scheduling hints, nested event-loop iterations and batched queues between threads.
 *
 * <p>Input: opaque records from one thread. Output: the same records, in order, on another. Each class documents which
 * threads may use it.
 */
@NullMarked
package dev.vedette.store.thread;

import org.jspecify.annotations.NullMarked;
