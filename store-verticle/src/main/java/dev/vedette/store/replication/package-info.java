/**
 * The store's side of replication: {@code role} changes roles, {@code sync} applies a master's data, and {@code control}
 * connects the controller. The sockets and the backlog belong to the replication verticle.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.replication;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
