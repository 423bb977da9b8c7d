/**
 * The interfaces that a core data type implements. Extensions use {@link dev.vedette.store.extension}.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.spi;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
