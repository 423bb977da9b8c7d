/**
 * Compares the keys of two servers or files, also under writes.
 *
 * <p>In: two key sources. Out: their differences. Calls block on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.compare;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
