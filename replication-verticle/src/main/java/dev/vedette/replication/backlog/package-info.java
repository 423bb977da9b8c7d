/**
 * The replication backlog, shared by all replicas.
 *
 * <p>Input: the bytes of each {@link dev.vedette.bus.local.ToReplication.ChangeBatch}. Output: zero-copy slices, read
 * through one cursor per replica. The replication verticle's context owns the backlog. A slice's bytes never change, so
 * any thread may write it to a socket.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.replication.backlog;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
