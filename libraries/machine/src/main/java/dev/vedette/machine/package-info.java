/**
 * Access to the OS, the container and the JVM: memory and descriptor limits, GC control, entropy and native calls.
 *
 * <p>Input: /proc, /sys and JVM options. Output: limits and sizes. Nothing here belongs to a particular thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.machine;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
