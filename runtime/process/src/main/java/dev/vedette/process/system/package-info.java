/**
 * Linux features that Java has no API for: Unix datagram sockets and the OOM killer's score.
 *
 * <p>Callable from any thread. OS errors are reported by return value, never thrown.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.process.system;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
