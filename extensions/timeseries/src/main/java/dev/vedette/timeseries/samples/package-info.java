/** Stores the samples of one series in chunks, in the order of their timestamps, and iterates over them. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries.samples;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
