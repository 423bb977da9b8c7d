/** Top-K sketches: the value, the TOPK commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.topk;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
