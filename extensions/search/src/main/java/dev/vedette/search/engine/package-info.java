/**
 * One Lucene index with its queue and indexing thread. Input: changed keys, and requests for hits. Output: snapshots and their
 * hits. Thread: any; Lucene is written only on the indexing thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.engine;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
