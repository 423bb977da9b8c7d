/**
 * The command framework of the store and the sentinel: declarations, lookup, key positions, and the COMMAND command.
 *
 * <p>Input: declarations and a request's arguments. Output: the command to run, and replies that describe commands. The
 * server's event loop owns its {@link dev.vedette.commands.CommandTable}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.commands;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
