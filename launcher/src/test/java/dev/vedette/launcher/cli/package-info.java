/** Tests of {@code vedette cli}. */
@NullMarked
package dev.vedette.launcher.cli;

import org.jspecify.annotations.NullMarked;
