/**
 * Threads and event loops: how they are scheduled, and how they pass batches to each other. Knows nothing of what they do.
 */
@NullMarked
package dev.vedette.store.thread;

import org.jspecify.annotations.NullMarked;
