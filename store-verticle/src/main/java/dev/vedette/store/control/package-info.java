/**
 * The data node's end of the control plane, for quorum mode and cluster mode. It drives {@link
 * dev.vedette.topology.quorum.QuorumRules} and performs their effects.
 *
 * <p>Inputs: maps from the voters (CONTROL), acknowledgements from replicas, and changes that commands submit. Outputs:
 * the server's role, commits for the reply gate, reports for the voters, and the state file. Runs on the store's event
 * loop; a worker thread writes the state file.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.control;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
