/**
 * The options that FT.SEARCH and FT.AGGREGATE share. Input: arguments. Output: values that outlive the call.
 * Thread: the event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.options;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
