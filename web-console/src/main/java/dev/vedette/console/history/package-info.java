/**
 * History that survives a restart: one day of chart data and one week of alerts and events.
 *
 * <p>In: a view of all nodes every second, which also supplies the time. Out: JSON for the page, journal entries and
 * webhook requests. The console's event loop owns the state.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.history;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
