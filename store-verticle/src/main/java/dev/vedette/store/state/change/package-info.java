/**
 * The change stream, which records the effect of every write, and the store's view of the replication state.
 *
 * <p>Input: encoded commands from the dispatcher, at the end of each execution unit. Output: one {@link
 * dev.vedette.bus.local.ToReplication.ChangeBatch} per event-loop iteration. All writes reach replication through this
 * package, which does not interpret commands. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.change;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
