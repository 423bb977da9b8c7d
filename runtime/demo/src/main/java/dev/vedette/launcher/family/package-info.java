/**
 * Runs a complete deployment on one host: {@code vedette demo}, and {@link dev.vedette.launcher.family.VedetteFamily}
 * for tests. In class names, a "family" is a master with its replicas, sentinels and console.
 *
 * <p>Input: a plan. Output: configuration files, running processes or in-process verticles, and the demo's instructions
 * on standard output. Methods block and run on the caller's thread.
 */
@NullMarked
package dev.vedette.launcher.family;

import org.jspecify.annotations.NullMarked;
