/**
 * Locale-aware string ordering for SORT ALPHA. Like Redis, it uses the C library's collation; a built-in fallback
 * covers locales that are not installed.
 *
 * <p>Input: a locale name and strings. Output: comparison results. Thread: the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform.collation;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
