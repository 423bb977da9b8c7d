package dev.vedette.embedded.impl;

import java.util.List;

/** The connection to the node host of one deployment. Not thread-safe. */
interface Host {

    /**
     * Sends a request and blocks for its reply. {@code dev.vedette.vertx.impl.NodeHost} lists the requests.
     *
     * @throws IllegalArgumentException if the host rejects an argument
     * @throws IllegalStateException if the request is not possible in the current state
     * @throws dev.vedette.embedded.VedetteException if the request failed
     */
    List<String> call(List<String> request);

    /** Stops the nodes, and the host's process if it has one. */
    void close();
}
