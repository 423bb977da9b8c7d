/** Count-min sketches: the value, the CMS commands and the RDB form. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.countmin;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
