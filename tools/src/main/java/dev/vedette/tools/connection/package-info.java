/**
 * Connects to one server, and reads its keys within the memory that it can spare.
 *
 * <p>In: connection options. Out: replies and values. Calls block; only the socket uses an event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
