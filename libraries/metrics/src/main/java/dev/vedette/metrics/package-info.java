/**
 * Prometheus metrics and health probes. Input: a node's INFO. Output: {@code /metrics}, {@code /health/live} and
 * {@code /health/ready}. The routes run on an event loop; the metrics text is rendered on a worker thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.metrics;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
