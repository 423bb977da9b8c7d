/**
 * Moves data into a running deployment, for {@code restore}, {@code cluster restore}, {@code import} and {@code export}.
 *
 * <p>The commands configure {@code Pipeline}, which runs Check, Keep, Copy, Fence and Verify on a {@code Transfer}: a {@code FileTransfer} or a
 * {@code LiveTransfer}. In: backup files or replication streams. Out: write commands, a backup of the replaced data, a report and
 * an exit status. The steps run on the command's thread, with one more thread per source master. Each step has a subpackage.
 * The steps share {@code destination}, {@code deployment} and {@code report}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
