/** t-digests: the value, the TDIGEST commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.tdigest;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
