/**
 * {@code vedette check}, for files, replicas and the source of a migration.
 *
 * <p>In: files or running servers. Out: a report and an exit status. Runs on the main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.check;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
