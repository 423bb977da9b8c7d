/**
 * The value of a vector set. Elements are numbered without gaps, and all their data is in blobs, so snapshots and background searches
 * share it. The graph is a hierarchical navigable small world (HNSW). Every link is mutual, as removals and Redis's stored form need.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.vectorset.set;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
