/**
 * The append-only file (AOF): writing, rewriting, and verifying its replication position at start-up.
 *
 * <p>Inputs: batches of the change stream, and the dataset for rewrites. Outputs: files in Redis 7's multi-part format, and
 * the write and fsync progress. {@link dev.vedette.store.persistence.aof.AppendOnlyFile} runs on the store's event loop; all file
 * I/O runs on other threads. The package knows nothing about commands or clients.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.persistence.aof;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
