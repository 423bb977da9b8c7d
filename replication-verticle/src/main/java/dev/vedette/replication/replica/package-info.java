/**
 * The replica's side of replication: connects to a master, performs the handshake and full sync, passes the stream to
 * the store and sends acknowledgements.
 *
 * <p>Input: the master's address, its bytes and the store's applied offset. Output: the handshake and acknowledgements
 * to the master; the snapshot, stream and link state to the store. The replication verticle's context owns all state
 * and the master socket. The store's loader thread reads only from an {@link
 * dev.vedette.replication.replica.ArrivingSource}, which is thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.replication.replica;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
