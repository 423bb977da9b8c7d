/**
 * The status of snapshots, loading and the AOF, as commands and the reply gate see it.
 *
 * <p>Input: progress from {@code persistence}. Output: the fields of INFO persistence, and the gate's verdicts. Thread:
 * the store's event loop, except for the volatile progress counters.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.disk;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
