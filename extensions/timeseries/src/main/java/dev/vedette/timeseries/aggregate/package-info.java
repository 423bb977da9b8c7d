/** Divides time into buckets, and combines the samples of a bucket into one value. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries.aggregate;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
