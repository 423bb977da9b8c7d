/** Prometheus metrics and health probes. */
@NullMarked
package dev.vedette.metrics;

import org.jspecify.annotations.NullMarked;
