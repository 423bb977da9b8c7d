/**
 * The Verify step: compares the target with the source, then waits until its replicas and disks have the data.
 *
 * <p>In: the data of both sides. Out: differences, and save commands. While a live copy needs the command's thread, the
 * work runs on another one.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.verify;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
