/** Cuckoo filters: the value, the CF commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.cuckoo;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
