/**
 * The commands, with one subpackage per family. A family class, such as {@code string/StringCommands}, declares each
 * command's metadata beside its handler. It receives any state that a call does not offer through its constructor.
 * Register a new family in {@code dev.vedette.store.Families}.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Thread:
 * the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
