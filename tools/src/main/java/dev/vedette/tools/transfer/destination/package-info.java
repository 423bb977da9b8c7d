/**
 * The target of a transfer, which several steps use: its state, its data format and the connections that write to it.
 *
 * <p>In: RDB files and write commands. Out: converted files and acknowledged writes. Each {@code ClusterWriter} belongs
 * to one thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.destination;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
