/**
 * Not API. Runs nodes without touching the process, and injects faults. {@link dev.vedette.vertx.impl.NodeHost} serves
 * the requests of vedette-embedded on the caller's thread. Each node has its own Vert.x instance with one event loop,
 * which stands in for its process.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.vertx.impl;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
