/**
 * Protocol-independent socket handling: pausing a listener that cannot accept, connecting by host name, and access to
 * Vert.x's internals. Each handler belongs to the event loop of its channel; name lookups run on their own threads.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.net;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
