/**
 * The files of a continuous backup: snapshots, segments of the committed change stream, and settings, in a directory or an S3 bucket. Their names
 * say how they connect, so a listing shows the restorable times. Times are Unix seconds. All I/O blocks.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.archive;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
