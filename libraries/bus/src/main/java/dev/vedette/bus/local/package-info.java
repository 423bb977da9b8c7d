/**
 * The records that one node's store and replication verticles exchange: {@link dev.vedette.bus.local.ToStore} and
 * {@link dev.vedette.bus.local.ToReplication}. They pass by reference and never leave the JVM.
 *
 * <p>Records are immutable. Sending a record transfers ownership of any {@link io.vertx.core.buffer.Buffer} in it to
 * the receiver.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.bus.local;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
