/**
 * The sentinel's RESP server: the Sentinel command set, and Pub/Sub for sentinel events.
 *
 * <p>Input: client connections, and the sentinel's state through {@link dev.vedette.sentinel.serve.SentinelAccess}. Output:
 * replies, events for subscribers, and requests to the state machine. Everything runs on the verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.serve;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
