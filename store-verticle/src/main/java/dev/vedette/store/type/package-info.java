/**
 * The core data types, one subpackage each, with their values, commands and RDB form. {@link dev.vedette.store.type.DataTypes}
 * lists them with those of the extensions, and {@link dev.vedette.store.type.spi.DataType} is their interface.
 *
 * <p>A collection starts in a compact packed form and converts to its large form automatically. Reads return slices of
 * its arrays, valid until its next write.
 *
 * <p>Input: calls of commands, and the callbacks of an RDB reader. Output: replies, values and their serialized forms.
 * Thread: the store's event loop, or a loader that fills a separate keyspace. A value that a snapshot holds may be
 * serialized on any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
