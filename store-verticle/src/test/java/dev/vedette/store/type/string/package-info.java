/** Tests of the string, bitmap and HyperLogLog commands. */
@NullMarked
package dev.vedette.store.type.string;

import org.jspecify.annotations.NullMarked;
