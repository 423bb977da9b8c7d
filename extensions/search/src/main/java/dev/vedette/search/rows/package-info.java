/**
 * The interface between commands and indexes. Input: a request for documents. Output: their keys, scores and fields.
 * Thread: the query's own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.rows;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
