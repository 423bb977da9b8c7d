/** Append-only files of JSON lines, for the audit log and the history. Writes run on worker threads. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.disk;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
