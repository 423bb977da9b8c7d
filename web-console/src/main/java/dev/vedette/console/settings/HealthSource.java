package dev.vedette.console.settings;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** A running assessment of the deployment, for a metrics port. Thread-safe. */
public interface HealthSource {

    /** Returns the metrics of the deployment as a whole, in the Prometheus text format. */
    Future<Buffer> metrics();

    /** Returns why some shard does not accept writes, or an empty string. It names no address. */
    Future<String> writesObstacle();
}
