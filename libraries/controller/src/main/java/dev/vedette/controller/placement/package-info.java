/**
 * Decides where a sharded group's servers, masters and slots belong. Inputs: the map, the servers' reports and the running hosts. Outputs: the
 * next changes of the map, and handovers. The rules are pure functions, and keep no state besides the map, so any new leader continues the work.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.placement;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
