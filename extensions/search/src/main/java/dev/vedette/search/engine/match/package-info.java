/**
 * Evaluates a query clause by clause on Lucene's postings, points and vectors. It does not use Lucene's queries, whose clause
 * limit is global and whose scores and slop differ from Redis's. Input: a query and a reader. Output: document numbers with
 * scores or distances. Thread: the query's own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine.match;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
