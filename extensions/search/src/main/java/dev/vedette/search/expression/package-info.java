/**
 * The expressions of APPLY, FILTER and an index's FILTER. Input: an expression's text, and the properties of one row or
 * document. Output: a value. Thread: any.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.search.expression;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
