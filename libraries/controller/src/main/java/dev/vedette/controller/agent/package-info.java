/**
 * The data node's end of the control plane, for both modes. Inputs: maps from the voters, acknowledgements from replicas, and changes that
 * commands submit. Outputs: calls on the {@code Store}, reports for the voters, the state file and the claim file. Runs on the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.agent;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
