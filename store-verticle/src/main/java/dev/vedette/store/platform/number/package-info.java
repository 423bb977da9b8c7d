/**
 * Emulates the C arithmetic on which Redis's results depend.
 *
 * <p>Input and output: numbers and their text. Pure functions, callable from any thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform.number;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
