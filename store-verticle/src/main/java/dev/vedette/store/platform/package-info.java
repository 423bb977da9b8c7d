/**
 * Access to the OS, the JVM and native libraries: limits, the heap, threads, collation and Lua.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
