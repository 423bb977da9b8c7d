/**
 * {@code vedette backup}.
 *
 * <p>In: the snapshot of a server, or of each shard of a sharded group. Out: one verified RDB file. Runs on the main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.backup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
