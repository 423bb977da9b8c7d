/**
 * The records that a cluster-mode server's store and its voter exchange, by reference, on the local event bus. A request
 * that fails carries a message for the client, without an error prefix.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.topology.local;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
