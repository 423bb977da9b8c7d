/**
 * Sends messages to the node's store. Input: {@link dev.vedette.bus.local.ToStore} records. Output: event-bus messages
 * and futures for their replies. Used on the replication verticle's context.
 */
@NullMarked
package dev.vedette.replication.bus;

import org.jspecify.annotations.NullMarked;
