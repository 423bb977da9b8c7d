/**
 * The query language, in dialects 1 and 2. Input: a query's text and an index definition. Output: a tree of nodes.
 * Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.query;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
