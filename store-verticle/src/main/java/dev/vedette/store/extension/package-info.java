/**
 * The interface between the store and its extensions, which add data types and their commands. An extension implements
 * {@link dev.vedette.store.extension.Extension}, and uses no other package of the store. docs/internals/extending.md has an
 * example.
 *
 * <p>Input: calls of commands, and RDB fields. Output: replies, values and RDB fields. Thread: handlers run on the store's
 * event loop; values are loaded and saved on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.extension;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
