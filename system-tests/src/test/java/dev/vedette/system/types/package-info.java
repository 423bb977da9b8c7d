/** JSON documents and the probabilistic types, together with the features that every data type must support. */
@NullMarked
package dev.vedette.system.types;

import org.jspecify.annotations.NullMarked;
