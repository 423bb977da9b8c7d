/**
 * The client for servers and sentinels, on vertx-redis-client. It takes commands and returns replies. An error
 * reply is a value; only a broken connection is a failure.
 *
 * <p>{@link dev.vedette.client.Client} resolves names, runs the TLS handshake and logs in. Each {@link
 * dev.vedette.client.Connection} belongs to the event loop that opened it. Other threads use a {@link
 * dev.vedette.client.BlockingConnection}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
