/**
 * The decisions of {@code vedette node}: whether a directory may start, which group it founds or joins, and how settings and members change.
 *
 * <p>Inputs: the peers' {@code Hello}s during the start, and afterwards only the voter's {@code GroupMap}. Outputs: steps for the node, and
 * changes of the map. The classes named {@code *Rules} are pure, and the voter's event loop owns the others.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.node;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
