/** Strings, bitmaps and HyperLogLogs: their commands and RDB form. The keyspace itself stores strings. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.string;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
