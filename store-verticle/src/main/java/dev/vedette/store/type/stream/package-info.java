/**
 * Streams: the value, its RDB form and its commands. Entries are in {@code StreamCommands} and {@code StreamDeletions}, XREAD and XREADGROUP in {@code
 * StreamReads}, consumer groups in {@code StreamGroupCommands}, pending entries in {@code StreamClaims} and {@code
 * StreamReleases}, deduplication in {@code IdempotencyCommands} and XINFO in {@code StreamInfo}.
 *
 * <p>Propagated commands carry explicit IDs, times and owners, so that replay does not depend on a replica's clock or
 * settings. They are commands of Redis 7.0, except for XNACK, XCFGSET and XIDMPRECORD, whose effects it cannot hold.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Runs on
 * the store verticle's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.type.stream;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
