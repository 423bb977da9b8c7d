/**
 * Takes one reading of a deployment for {@code vedette status}, with the console's pollers and rules.
 *
 * <p>Input: the address of any member. Output: a {@link dev.vedette.console.status.StatusReport}. Everything runs on one event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.console.status;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
