/** One server process: start-up, signals, limits, scripts and monitoring. */
@NullMarked
package dev.vedette.system.server;

import org.jspecify.annotations.NullMarked;
