/**
 * The interfaces that a data type implements. docs/internals/extending.md shows how to add one.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.spi;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
