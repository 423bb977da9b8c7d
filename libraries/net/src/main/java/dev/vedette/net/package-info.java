/**
 * Protocol-independent socket handling: pausing a listener that cannot accept, checks for free ports, and access to
 * Vert.x's internals. Each handler belongs to the event loop of its channel.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.net;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
