/**
 * The services that the tools need from the program that runs them. The launcher implements them.
 *
 * <p>{@link dev.vedette.tools.host.ServerEngine} runs the server's own code where a tool must reach the same verdict as a
 * server: on a configuration file, a dump or an AOF. {@link dev.vedette.tools.host.ToolProcess} sets up the process.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.host;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
