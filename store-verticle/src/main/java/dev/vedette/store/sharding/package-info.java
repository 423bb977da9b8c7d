/**
 * Cluster mode inside the store: routes commands by hash slot, submits the map changes that clients request, and relays
 * pub/sub messages to other nodes.
 *
 * <p>Input: the maps of {@link dev.vedette.store.replication.control} and the {@code cluster-*} directives. Output: redirections,
 * map changes and relayed messages. Thread: the store's event loop. A standalone server creates none of these objects.
 */
@NullMarked
@ApiStatus.Internal
package dev.vedette.store.sharding;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
