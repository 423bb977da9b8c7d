/**
 * {@code vedette convert}.
 *
 * <p>In: an RDB file. Out: one in another server's format. Runs on the main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.convert;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
