/**
 * The collection types: lists, hashes, sets, sorted sets and streams.
 *
 * <p>Input: slices of command argument arrays, and the encoding size limits, which CONFIG SET can change at any time.
 * Output: slices of a collection's internal arrays, valid until its next write. A collection starts in a compact packed
 * form and converts to its large form automatically; {@code encoding()} uses Redis 7.0's names for them. This package
 * does not depend on keys, clients, replies or snapshots.
 *
 * <p>Thread: the event loop that owns the keyspace, or a loader that is filling a separate keyspace.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.keyspace.value;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
