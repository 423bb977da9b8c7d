/** Sorted sets and geospatial indexes: the value, its commands and its RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.sortedset;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
