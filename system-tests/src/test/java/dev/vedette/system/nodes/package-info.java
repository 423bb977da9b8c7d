/** Operates groups of {@code vedette node} processes with the commands of the manual. */
@NullMarked
package dev.vedette.system.nodes;

import org.jspecify.annotations.NullMarked;
