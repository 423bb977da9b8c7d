package dev.vedette.store.sharding;

import dev.vedette.topology.local.ToVoter;
import io.vertx.core.Future;

/** The voter of this server's process, as the store sees it. */
@FunctionalInterface
public interface ControlPlane {

    /** For a server that runs without a voter, and so stays alone. */
    ControlPlane NONE = request -> Future.failedFuture("This server runs without a voter");

    /** Sends a request. The future completes on the store's event loop; a failure is worded as a Redis error. */
    Future<String> ask(ToVoter request);
}
