/**
 * The configuration, cached settings, log and clock that all parts of one server share.
 *
 * <p>Input: directives and the wall clock. Output: the current settings and time, and timers. Thread: the store's event
 * loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state.instance;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
