/** Lists, verifies and replays the archive of a continuous backup, for {@code vedette restore} and {@code vedette check}. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.archive;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
