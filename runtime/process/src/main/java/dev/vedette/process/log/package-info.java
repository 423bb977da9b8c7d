/**
 * Per-node logging in Redis's format, and adapters that route the logs of Vert.x, Netty and Hazelcast to it.
 *
 * <p>Input: {@link java.lang.System.Logger} calls from any thread. Output: one write per line to standard output or the
 * log file, and optionally to syslog. Nothing here writes to standard error.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.process.log;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
