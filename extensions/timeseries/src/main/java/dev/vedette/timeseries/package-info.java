/**
 * Time series. Each subpackage depends only on those before it: {@code samples}, {@code aggregate}, {@code series}, {@code query} and
 * {@code command}.
 *
 * <p>Input: calls of commands, and RDB fields. Output: replies, values and RDB fields. Thread: the store's event loop; values are loaded
 * and saved on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.timeseries;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
