/** Tests of hash commands whose results are random, and so do not fit a transcript. */
@NullMarked
package dev.vedette.store.type.hash;

import org.jspecify.annotations.NullMarked;
