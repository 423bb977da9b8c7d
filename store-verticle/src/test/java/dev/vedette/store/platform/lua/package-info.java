/** Tests of the interpreter. */
@NullMarked
package dev.vedette.store.platform.lua;

import org.jspecify.annotations.NullMarked;
