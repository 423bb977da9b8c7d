/** Selects series by their labels, and turns their samples into the rows of a reply. Changes no value. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries.query;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
