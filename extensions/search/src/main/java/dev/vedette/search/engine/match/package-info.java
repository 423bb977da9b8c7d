/**
 * Translates a parsed query to Lucene's queries, with Redis's scores. Input: a query and a reader. Output: a Lucene query, and the
 * sources of its distances. Thread: the query's own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine.match;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
