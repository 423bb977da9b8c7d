/**
 * Sets up a process: its Vert.x instances, signals, supervisor and memory watch.
 *
 * <p>Input: the JVM's properties and environment. Output: Vert.x instances and callbacks. Called from the main thread;
 * signal handlers and the memory watch have their own threads.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.process;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
