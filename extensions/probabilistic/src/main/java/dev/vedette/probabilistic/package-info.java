/**
 * The probabilistic data types, one subpackage each. {@code sketch} has the parts that they share.
 *
 * <p>Input: calls of commands, and RDB fields. Output: replies, values and RDB fields. Thread: the store's event loop; values
 * are loaded and saved on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
