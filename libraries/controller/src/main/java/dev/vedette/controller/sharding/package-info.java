/**
 * Cluster mode: joining, failure detection, the choice of voters, and the CLUSTER commands that involve other nodes. Every server runs a
 * {@code ShardedMode}; up to five of them vote. The classes named {@code *Rules} are pure.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.controller.sharding;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
