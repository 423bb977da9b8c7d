/**
 * Reads one server's data into a verified RDB file.
 *
 * <p>In: a running server's snapshot, or a scan of its keys. Out: the file. Blocks the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.snapshot;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
