/**
 * The Copy step: {@code FileCopy} for files, and {@code LiveCopy} for a running source.
 *
 * <p>In: RDB files and replication streams. Out: write commands. Background threads copy, and the command's thread
 * supervises them.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.copy;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
