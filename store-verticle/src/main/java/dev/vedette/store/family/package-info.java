/**
 * The commands that belong to no data type, with one subpackage per family. A family class, such as {@code
 * key/KeyCommands}, declares each command's metadata beside its handler. It receives any state that a call does not offer
 * through its constructor. {@code StoreServer} registers the families.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Thread:
 * the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
