/**
 * A node's part in a pair of groups. {@link dev.vedette.node.standby.SiteWatch} runs on the node's event loop and follows the other group's map.
 * Each {@link dev.vedette.node.standby.StandbyLink} has a thread, and copies one shard's stream to a master of the standby.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.node.standby;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
