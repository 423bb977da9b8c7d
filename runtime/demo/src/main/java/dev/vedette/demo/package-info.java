/**
 * Runs a complete deployment on one host for {@code vedette demo}.
 *
 * <p>Input: a plan. Output: configuration files, running processes or in-process verticles, and the demo's instructions
 * on standard output. Methods block and run on the caller's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.demo;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
