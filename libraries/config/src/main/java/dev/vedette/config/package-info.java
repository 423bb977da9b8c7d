/**
 * The directives of redis.conf and sentinel.conf: their names, types, bounds and defaults, and how a value is parsed,
 * shown and rewritten.
 *
 * <p>Input: a directive's arguments. Output: an immutable value or an error text. Everything here is thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.config;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
