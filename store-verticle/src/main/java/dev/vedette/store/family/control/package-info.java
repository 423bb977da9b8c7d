/**
 * The CONTROL command, by which the voters of quorum mode and cluster mode reach a data node.
 *
 * <p>Inputs: maps and foundings as JSON. Outputs: the node's reports as JSON. Runs on the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.control;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
