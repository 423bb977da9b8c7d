/**
 * The continuous backup of a node. Each master's stream goes to a spool on the node's disk, and from there to the archive. Snapshots go
 * directly. The node's event loop starts and stops the threads that do this.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.node.backup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
