/**
 * Sorted set and geospatial commands.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Runs on
 * the store verticle's event loop.
 */
@NullMarked
package dev.vedette.store.family.sortedset;

import org.jspecify.annotations.NullMarked;
