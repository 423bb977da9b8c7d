/**
 * Forwards clients to the master that a group of sentinels names.
 *
 * <p>Input: client connections, and the replies of Vedette's or Redis's sentinels. Output: one connection to the master per client.
 * One event loop owns all state.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.forward;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
