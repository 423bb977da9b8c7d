/**
 * The web shell. In: command lines from the page or from scripts. Out: replies as redis-cli prints them, and the state of the shell's connection.
 *
 * <p>Thread: the console's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.shell;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
