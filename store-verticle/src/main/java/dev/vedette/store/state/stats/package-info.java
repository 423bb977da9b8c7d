/**
 * Server counters, the slow log and the latency monitor.
 *
 * <p>Input: counts and durations from the other packages. Output: the data of INFO stats, SLOWLOG and LATENCY. Thread:
 * the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.stats;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
