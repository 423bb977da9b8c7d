/** The handlers of the vector set commands. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.vectorset.command;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
