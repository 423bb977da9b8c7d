/**
 * The console's metrics. In: its view of all nodes. Out: one scrape that covers the whole deployment.
 *
 * <p>State is captured on the console's event loop and rendered on a worker thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.metrics;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
