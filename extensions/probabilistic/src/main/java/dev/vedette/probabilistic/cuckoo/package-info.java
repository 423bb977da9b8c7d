/** Cuckoo filters: the value, the CF commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.cuckoo;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
