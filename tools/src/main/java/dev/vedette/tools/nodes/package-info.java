/**
 * Running deployments as the tools see them: addresses, connections, slots, replicas and the progress of long waits.
 *
 * <p>In: the nodes' replies. Out: commands, tables and progress lines. Calls block, and each {@code NodeConnections} belongs to one
 * thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.nodes;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
