/** Reads the committed stream of a master by PSYNC, for the continuous backup and the standby. Each reader blocks a thread of its own. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.node.feed;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
