/** Tests of the order of words. */
@NullMarked
package dev.vedette.store.platform.collation;

import org.jspecify.annotations.NullMarked;
