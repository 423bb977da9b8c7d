/** Parses the arguments of the TS commands, runs them and writes their replies. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries.command;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
