/**
 * Replicates the map in an Apache Ratis group. {@link dev.vedette.consensus.ConsensusMember} is the entry point.
 *
 * <p>Input: proposed changes, and other members' requests. Output: committed maps, the member's status, requests on a
 * {@link dev.vedette.consensus.Carrier}, and files in the member's directory. The caller's Vert.x context owns the member.
 * Ratis's threads and a pool of the member's own do all blocking work.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.consensus;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
