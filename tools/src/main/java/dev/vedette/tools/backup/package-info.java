/**
 * The commands {@code vedette backup}, {@code vedette restore}, {@code vedette check} and {@code vedette convert}.
 *
 * <p>In: a running server's snapshot, RDB files, AOF files. Out: backup files, a restored data directory, a report, an
 * exit status. Everything runs on the main thread and blocks; only the socket to a server and the temporary in-process
 * server use an event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.backup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
