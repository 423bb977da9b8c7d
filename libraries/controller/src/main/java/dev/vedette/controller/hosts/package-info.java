/**
 * Runs the controller once per host of a sharded group of nodes. Inputs: the Raft log, the other hosts' statuses and the servers' reports.
 * Outputs: changes of the map, and the start and stop of this host's servers. Runs on the event loop of the node's sentinel.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.hosts;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
