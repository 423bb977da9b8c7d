/**
 * The server's replication role: promotion, demotion, FAILOVER, WAIT and WAITAOF.
 *
 * <p>Inputs: REPLICAOF, FAILOVER, and reports from the replication verticle ({@link
 * dev.vedette.store.replication.role.ReplicationReports}). Outputs: records for that verticle ({@link
 * dev.vedette.store.replication.role.ReplicationOutbox}). Runs on the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.replication.role;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
