/**
 * Connects the store to the {@code ControlAgent} of quorum mode and cluster mode. Inputs: the agent's decisions. Outputs: the server's role, commits
 * for the reply gate, and the store's condition. Runs on the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.replication.control;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
