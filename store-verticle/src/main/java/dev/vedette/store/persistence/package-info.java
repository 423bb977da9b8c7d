/**
 * Writes and reads the data files: RDB snapshots in {@code snapshot}, and the append-only file in {@code aof}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.persistence;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
