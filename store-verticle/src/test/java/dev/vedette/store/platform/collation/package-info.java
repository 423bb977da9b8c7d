/** Tests of locale-dependent sorting. */
@NullMarked
package dev.vedette.store.platform.collation;

import org.jspecify.annotations.NullMarked;
