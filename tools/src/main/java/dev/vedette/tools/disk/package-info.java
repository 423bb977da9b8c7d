/**
 * The files that a tool writes: durable replacements, staging directories and temporary indexes.
 *
 * <p>In: paths. Out: files. Calls block on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.disk;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
