/** The value of a key: its samples, options and compaction rules, and its RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries.series;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
