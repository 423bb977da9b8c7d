/**
 * Warms up the JIT with temporary in-process servers, while the real server has spare CPU.
 *
 * <p>Input: the server's configuration and load. Output: compiled code, and the warm-up's state in INFO. Runs on its
 * own thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.training.jit;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
