/** Tests of how the system's limits are read. */
@NullMarked
package dev.vedette.store.platform.machine;

import org.jspecify.annotations.NullMarked;
