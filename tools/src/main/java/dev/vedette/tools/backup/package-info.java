/**
 * {@code vedette backup}.
 *
 * <p>In: a running server's snapshot, or a scan of its keys. Out: a verified RDB file. Runs on the main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.backup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
