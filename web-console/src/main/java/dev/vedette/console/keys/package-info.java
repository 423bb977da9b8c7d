/**
 * Browses, measures, reads and edits keys. In: requests that name a node and a database. Out: JSON, with all data
 * encoded by {@link dev.vedette.console.client.Escapes}.
 *
 * <p>Each request does a bounded amount of work and returns a cursor. The page requests each further step, so the
 * console keeps no state and closing the tab stops the load on the node.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.keys;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
