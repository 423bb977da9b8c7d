/**
 * FT.AGGREGATE, its cursors and FT.HYBRID. Input: the command's arguments, and the rows of a {@code RowSource}. Output: the reply.
 * Property names and strings have one byte per char. Thread: the event loop for parsing, cursors and replies, and the query's
 * own for the steps.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.aggregate;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
