/**
 * Quorum mode for one replication group: founding, the choice of voters, the status and the commands. Sentinel supplies the addresses and the verdict
 * that the master is down, through {@code Monitor}. The classes named {@code *Rules} and {@code KnownMaps} are pure.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.group;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
