/**
 * FT.SEARCH. Input: the command's arguments and rows. Output: the reply. Thread: the event loop for the arguments and the
 * reply, and the query's own thread in between.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.find;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
