/**
 * Parses RESP requests, and executes command streams that do not come from a client: the master's, the AOF's and a slot
 * migration's.
 *
 * <p>Input: bytes. Output: parsed arguments, prefetches and dispatched commands. Thread: the store's event loop; an I/O
 * thread or a tool may own a parser of its own.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.command.feed;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
