/**
 * Crash-safe writes of stored files, their permissions, and access to bundled resources.
 *
 * <p>Input: a file's complete new contents. Output: the fsynced file, or an exception that leaves the complete old or new contents.
 * All calls block, and calls for the same file must not overlap.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.file;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
