/**
 * Selects the data of a restore, and writes it into the directory of a stopped server.
 *
 * <p>In: RDB or AOF files. Out: a restored data directory. Calls block on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.offline;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
