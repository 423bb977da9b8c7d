/**
 * Reads the arguments of search commands. Thread: the event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.arguments;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
