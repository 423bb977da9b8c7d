/**
 * A deterministic simulation of the sentinel's decisions: data nodes with a simple model of replication, sentinels that
 * run {@link dev.vedette.sentinel.decide.Sentinel#step}, a network, a Hazelcast bus and one virtual clock. All
 * randomness comes from one seed.
 *
 * <p>Input: a seed or a scripted scenario. Output: a transcript, and an {@link java.lang.AssertionError} that names the
 * violated invariant and the seed. Single-threaded.
 */
@NullMarked
package dev.vedette.sentinel.simulation;

import org.jspecify.annotations.NullMarked;
