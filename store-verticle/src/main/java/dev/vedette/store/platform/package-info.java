/**
 * Access to the OS, the JVM and native libraries: the heap, threads and collation.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.platform;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
