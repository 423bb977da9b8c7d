/**
 * The Sentinel verticle: monitors masters and replicas using the Redis Sentinel 7.0 protocol, and performs failovers.
 *
 * <p>{@code observe} turns network activity into events, the pure {@code decide} turns events into effects, and {@code
 * act} executes the effects. {@code serve} handles clients, and {@code config} reads and rewrites sentinel.conf.
 * {@code quorum} runs the Raft groups of quorum mode over the links in {@code control}.
 *
 * <p>Input: {@link dev.vedette.sentinel.SentinelOptions}. Output: log lines, and {@code dev.vedette.wire.bus} records
 * on the clustered event bus. The verticle's event loop owns all state. Worker threads write the config file, resolve
 * host names and start scripts.
 */
@NullMarked
package dev.vedette.sentinel;

import org.jspecify.annotations.NullMarked;
