/**
 * The layout of a document in Lucene. Input: typed values. Output: Lucene fields and terms. Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine.fields;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
