/**
 * Running deployments as the tools see them: addresses, connections, slots and replicas.
 *
 * <p>In: the servers' replies. Out: commands. Calls block, and each {@code ServerConnections} belongs to one
 * thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.servers;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
