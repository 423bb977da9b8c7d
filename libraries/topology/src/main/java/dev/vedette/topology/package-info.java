/**
 * The map that quorum mode and cluster mode agree on, its changes, and the reports that data nodes send to voters. All
 * types are immutable and all functions are pure, so any thread may use them.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.topology;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
