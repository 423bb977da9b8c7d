/**
 * Stream commands: entries in {@link dev.vedette.store.family.stream.StreamCommands}, XREAD and XREADGROUP in {@link
 * dev.vedette.store.family.stream.StreamReads}, consumer groups in {@link
 * dev.vedette.store.family.stream.StreamGroupCommands}, pending entries in {@link
 * dev.vedette.store.family.stream.StreamClaims} and XINFO in {@link dev.vedette.store.family.stream.StreamInfo}.
 *
 * <p>Propagated commands carry explicit IDs, times and owners, so that replay does not depend on a replica's clock or
 * settings.
 *
 * <p>Input: a {@link dev.vedette.store.command.Call}. Output: one reply, and the changes reported to the call. Runs on
 * the store verticle's event loop.
 */
@NullMarked
package dev.vedette.store.family.stream;

import org.jspecify.annotations.NullMarked;
