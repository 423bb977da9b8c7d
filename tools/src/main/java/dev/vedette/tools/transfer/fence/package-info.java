/**
 * The Fence step: makes a running source refuse writes.
 *
 * <p>In: the source's nodes and settings. Out: changed settings, and the command that reverts them. Runs on the
 * command's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.fence;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
