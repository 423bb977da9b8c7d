/** The {@code vedette demo} command. */
@NullMarked
package dev.vedette.system.demo;

import org.jspecify.annotations.NullMarked;
