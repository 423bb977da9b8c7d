/**
 * Assembles one host of a replication group for {@code vedette node}, and chooses the group's first master.
 *
 * <p>Input: a server's configuration and the list of peers. Output: a running server, sentinel and forwarder. The start blocks the
 * main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.launcher.group;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
