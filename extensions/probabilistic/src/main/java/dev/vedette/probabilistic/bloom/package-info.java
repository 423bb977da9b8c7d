/** Scalable Bloom filters: the value, the BF commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.bloom;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
