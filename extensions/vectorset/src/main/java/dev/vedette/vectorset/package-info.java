/** Vector sets: named vectors with a graph for similarity search. This package declares the type and its commands. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.vectorset;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
