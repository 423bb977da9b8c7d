/**
 * Replication commands: REPLICAOF, PSYNC, WAIT and related commands.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: replies, role changes and messages to the replication
 * verticle. Runs on the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.family.replication;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
