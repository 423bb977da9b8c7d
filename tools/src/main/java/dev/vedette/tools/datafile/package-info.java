/**
 * Reads, verifies and repairs RDB and AOF files.
 *
 * <p>In: a file or a data directory. Out: keys and reports. Calls block on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.datafile;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
