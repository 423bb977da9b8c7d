/**
 * The Keep step: preserves the data that a transfer replaces.
 *
 * <p>In: the target's data. Out: a backup directory, and spare databases to stage a restore in. Runs on the command's
 * thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.keep;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
