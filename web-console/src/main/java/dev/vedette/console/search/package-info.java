/**
 * Describes and queries search indexes. In: requests that name a node. Out: JSON, with all data encoded by
 * {@link dev.vedette.console.client.Escapes}. No request changes the node.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.search;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
