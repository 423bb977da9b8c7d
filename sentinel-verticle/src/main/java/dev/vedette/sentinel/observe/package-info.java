/**
 * Connects to masters, replicas and other sentinels, and turns their replies into events. Each data node has a command
 * connection and a subscription to {@code __sentinel__:hello}; each sentinel has only a command connection.
 *
 * <p>Input: requests to connect and to send commands. Output: {@link dev.vedette.sentinel.decide.Event}s. The
 * verticle's event loop owns this package.
 *
 * <p>The connections use plain sockets instead of a Redis client library, for three reasons. A hello must contain its
 * socket's local address. A rejected password must appear as a NOAUTH reply to PING, not as a failed connection. An
 * error reply must be distinguishable from a slow connection.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.observe;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
