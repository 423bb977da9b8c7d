/** Tests of the interpreter. */
@NullMarked
package dev.vedette.lua;

import org.jspecify.annotations.NullMarked;
