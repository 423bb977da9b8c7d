/**
 * The terminal side of a tool: exit statuses, errors, tables and progress.
 *
 * <p>In: results and failures. Out: text and an exit status. The status line has its own timer thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.command;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
