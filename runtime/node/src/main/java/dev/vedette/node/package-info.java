/**
 * Assembles one host of a replication group for {@code vedette node}, and applies the group's map to its parts. The decisions are in {@code controller.node}.
 *
 * <p>Input: a server's configuration and the list of peers. Output: a running server, sentinel and forwarder. The start blocks the
 * main thread. Afterwards, the classes run on the sentinel's event loop or are thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
