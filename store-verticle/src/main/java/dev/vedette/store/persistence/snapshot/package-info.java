/**
 * Saves and loads point-in-time snapshots. A snapshot scans the keyspace in short slices between commands. A load
 * builds a new keyspace and hands it over whole.
 *
 * <p>Inputs: a keyspace, or an RDB source. Outputs: RDB bytes, or a loaded keyspace. The scan runs on the store's event
 * loop; encoding and loading run on worker threads. The package knows nothing about commands, clients or replicas.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.persistence.snapshot;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
