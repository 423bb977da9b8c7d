/**
 * Lucene's files in memory and on disk, their format and their merges. Input: an index definition. Output: an index writer. Thread: the
 * indexing thread and merge threads; queries read the files.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine.storage;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
