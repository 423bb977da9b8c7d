/** Tests of {@code vedette backup}, {@code vedette restore} and {@code vedette check}. */
@NullMarked
package dev.vedette.tools.backup;

import org.jspecify.annotations.NullMarked;
