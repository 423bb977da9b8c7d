/**
 * One Lucene index with its queue. Input: changed keys, and requests for hits. Output: snapshots and their
 * hits. Thread: any; Lucene is written on one indexing thread at a time.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
