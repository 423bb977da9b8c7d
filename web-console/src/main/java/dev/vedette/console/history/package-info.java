/**
 * What the console remembers over a restart: a day of figures for charts and a week of alerts.
 *
 * <p>In: a picture of the cluster each second. Out: JSON for the page, journal entries and webhook calls. The console's
 * event loop owns the state; time comes with the picture.
 */
@NullMarked
package dev.vedette.console.history;

import org.jspecify.annotations.NullMarked;
