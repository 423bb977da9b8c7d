/**
 * The network side of a voter: links that poll data nodes and deliver maps, the relay of their proposals, and the two
 * carriers between voters. Nothing here depends on Sentinel's monitoring.
 *
 * <p>Input: committed maps and messages for peers. Output: node reports and messages from peers. One event loop owns
 * each object.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.sentinel.control;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
