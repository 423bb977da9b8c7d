/**
 * Sends messages to the node's store. Input: {@link dev.vedette.bus.local.ToStore} records. Output: event-bus messages
 * and futures for their replies. Used on the replication verticle's context.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.replication.bus;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
