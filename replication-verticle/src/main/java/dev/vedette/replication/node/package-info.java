/** The per-node services shared by {@code primary} and {@code replica}. Used on the replication verticle's context. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.replication.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
