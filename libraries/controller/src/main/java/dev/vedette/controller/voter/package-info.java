/**
 * The voter's loop, promotion and recovery, for both modes. Inputs: the nodes' reports, committed maps, timers and operator commands. Outputs: changes
 * for the log, and maps for the nodes. The classes named {@code *Rules} are pure.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.voter;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
