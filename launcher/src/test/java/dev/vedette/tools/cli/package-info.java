/** Tests of {@code vedette cli}. */
@NullMarked
package dev.vedette.tools.cli;

import org.jspecify.annotations.NullMarked;
