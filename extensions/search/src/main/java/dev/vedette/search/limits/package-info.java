/**
 * The threads, memory budget, limits, deadlines and errors of search. Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.limits;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
