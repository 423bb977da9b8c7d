/**
 * Observes either side of a transfer, and changes neither.
 *
 * <p>In: the nodes' replies. Out: the current masters, their replication histories and the commands that they refuse.
 * All threads share one {@code MasterWatch} per side.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.deployment;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
