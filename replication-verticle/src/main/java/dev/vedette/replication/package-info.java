/**
 * Replication for one node: sends its change stream to replicas, and applies a master's stream to its store.
 *
 * <p>Input: {@link dev.vedette.bus.local.ToReplication} records from the store, and bytes from replicas and the master.
 * Output: {@link dev.vedette.bus.local.ToStore} records, the stream to replicas, and the handshake and acknowledgements
 * to the master. {@code backlog} stores the recent stream, {@code primary} serves replicas, {@code replica} follows a
 * master, and {@code bus} sends messages to the store.
 *
 * <p>The context of {@link dev.vedette.replication.ReplicationVerticle} owns all state. Replica sockets belong to the
 * store's event loop, so their callbacks switch to this context first.
 */
@NullMarked
package dev.vedette.replication;

import org.jspecify.annotations.NullMarked;
