/**
 * The settings as the console's components read them. The public option records implement these interfaces, so no
 * component depends on the root package, which assembles the components. All types are thread-safe.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.settings;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
