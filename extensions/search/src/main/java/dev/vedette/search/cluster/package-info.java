/**
 * Search in cluster mode. Input: a client's query or change of an index, and the internal commands of other nodes. Output:
 * one request to each shard, and the merged result. Thread: the query's own for {@link
 * dev.vedette.search.cluster.ClusterRowSource}, and otherwise the event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.cluster;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
