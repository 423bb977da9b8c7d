/**
 * The master's side of replication: handles PSYNC and SYNC, and sends snapshots and the stream to replicas.
 *
 * <p>Input: replica sockets with their PSYNC request, new stream bytes, snapshot chunks and acknowledgements. Output:
 * bytes to replicas, and snapshot requests and status reports to the store. The replication verticle's context owns all
 * state. The sockets belong to the store's event loop, so their callbacks switch to this context first.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.replication.primary;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
