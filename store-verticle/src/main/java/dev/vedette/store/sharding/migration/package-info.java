/**
 * Atomic slot migration: performs the effects of {@link dev.vedette.topology.migration} on the source and the target.
 *
 * <p>In: maps, the migration commands, the change stream, and the other master's requests or replies. Out: proposals, held
 * and hidden slots, {@code CLUSTER IMPORTSLOTS} requests, and imported or deleted keys. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.sharding.migration;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
