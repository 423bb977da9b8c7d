/**
 * {@code vedette cli}: a small command-line client.
 *
 * <p>In: a command from the arguments, or lines from standard input. Out: replies in redis-cli's formats, and an exit
 * status. Everything runs on the main thread and blocks. It starts no Vert.x instance.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.cli;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
