/**
 * Assembles one host of a replication group for {@code vedette node}, chooses the group's first master, and manages its members, users and settings.
 *
 * <p>Input: a server's configuration and the list of peers. Output: a running server, sentinel and forwarder. The start blocks the
 * main thread. Afterwards, the classes run on the sentinel's event loop or are thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
