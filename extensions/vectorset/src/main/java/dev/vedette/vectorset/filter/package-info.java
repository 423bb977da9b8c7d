/** The expressions of VSIM FILTER, which test the JSON attributes of an element. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.vectorset.filter;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
