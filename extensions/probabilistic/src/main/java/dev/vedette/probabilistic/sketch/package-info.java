/**
 * The parts that the probabilistic types share: hash functions, paged arrays, limits and the chunk format of SCANDUMP.
 *
 * <p>Every write is a deterministic function of the command and of the state in the RDB form. Replicas therefore replay
 * commands, and still equal their master. Thread: the event loop; a snapshot thread may read a value at the same time.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.probabilistic.sketch;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
