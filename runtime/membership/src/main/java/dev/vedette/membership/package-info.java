/**
 * Membership in a Hazelcast cluster: joining it and publishing a server's status.
 *
 * <p>Input: {@code cluster.xml} and a client for the local node. Output: a clustered Vert.x instance, and {@link
 * dev.vedette.wire.bus.NodeStatus} messages on its event bus. A standalone node loads none of these classes. Joining
 * runs on its own thread. The rest runs on the clustered instance's event loop, which is separate from the node's.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.membership;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
