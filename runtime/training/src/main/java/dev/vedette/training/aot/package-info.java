/**
 * Builds AOT caches, which hold preloaded and linked classes and JIT profiles (JEP 514, JEP 515).
 *
 * <p>Input: an installation's jars and JVM options, and the current JVM. Output: one file per process type in {@code
 * lib/aot}, which the scripts in {@code bin/} pass to the JVM. This runs during the build, on package installation and
 * in the background after a first start. It never runs inside a server.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.training.aot;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
