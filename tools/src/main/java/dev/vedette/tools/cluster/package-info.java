/**
 * {@code vedette cluster}: creates, reshards, inspects, backs up and fills a cluster.
 *
 * <p>In: the command line and the nodes' replies. Out: CLUSTER commands, keys, backup files, a report, an exit status. The
 * tool keeps no state, so an interrupted command can be run again. {@code Placement} is pure.
 * Commands block on the main thread; backups and imports use one more thread per source master.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
