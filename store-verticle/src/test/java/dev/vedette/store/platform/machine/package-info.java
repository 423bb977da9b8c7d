/** Tests of reading the OS's resource limits. */
@NullMarked
package dev.vedette.store.platform.machine;

import org.jspecify.annotations.NullMarked;
