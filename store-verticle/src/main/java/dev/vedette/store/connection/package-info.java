/**
 * Client networking: accepting connections, parsing commands and sending replies.
 *
 * <p>Input: bytes from TCP and Unix sockets, read directly from the Netty pipeline. Output: {@link
 * dev.vedette.commands.Args} for the dispatcher, and replies, with one write and one flush per batch read. A
 * replica's connection is handed over to the replication verticle.
 *
 * <p>Thread: the store's event loop owns every connection. Under load, sockets move to I/O loops ({@code IoThreads}).
 * Only {@code IoLoop}, {@code LoopSocket}, {@code ParsedRead.Encoder}, {@code SocketMove} and {@code CloseGuard} run
 * there, and they access neither sessions nor data.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
