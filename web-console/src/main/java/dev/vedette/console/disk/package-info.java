/** Append-only files of JSON lines, for the audit log and the history. Writes run on worker threads. */
@NullMarked
package dev.vedette.console.disk;

import org.jspecify.annotations.NullMarked;
