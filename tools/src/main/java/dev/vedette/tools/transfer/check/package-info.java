/**
 * The Check step: whether the source's data fits the target. Each later step also checks its own preconditions then.
 *
 * <p>In: the source's files or snapshots, and the target's settings. Out: findings. Runs on the command's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.check;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
