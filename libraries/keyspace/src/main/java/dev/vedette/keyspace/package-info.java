/**
 * In-memory storage: databases, hash tables, off-heap cells for small values, expiry and eviction.
 *
 * <p>Input: keys and values from commands and the RDB loader. Output: entries, and notifications through {@link
 * dev.vedette.keyspace.KeyspaceListener}, which the layer above forwards to WATCH, blocked clients and the change
 * stream. This package does not depend on clients or replies.
 *
 * <p>Thread: a keyspace belongs to its store verticle's event loop. A loader fills a separate keyspace on another
 * thread and then hands it over.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.keyspace;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
