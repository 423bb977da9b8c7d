/**
 * The EVAL, SCRIPT, FCALL and FUNCTION commands, and the {@code redis} library of the Lua sandbox.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes that the script's commands
 * make. Runs on the store's event loop; only the initial creation of a sandbox uses another thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.scripting;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
