/** Arrays: strings under unsigned 64-bit indexes, with gaps. Every {@code long} index in this package is unsigned. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.array;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
