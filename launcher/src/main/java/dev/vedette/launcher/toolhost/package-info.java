/**
 * Connects the tools module to the rest of the program: implements {@code dev.vedette.tools.host} with the store and the
 * launcher, and the console's {@code ClusterTools} with the tools. Methods block on the calling tool's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.launcher.toolhost;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
