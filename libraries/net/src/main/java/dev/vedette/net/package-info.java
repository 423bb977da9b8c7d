/**
 * Protocol-independent support for nodes on Vert.x: listeners, ports, the failure clock, runs inside another JVM, and
 * access to Vert.x's internals. Each handler belongs to the event loop of its channel.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.net;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
