package dev.vedette.controller;

import org.jspecify.annotations.Nullable;

/**
 * A member's description of itself.
 *
 * @param clusterId the cluster whose group the member belongs to, or null for a spare
 * @param generation how often that cluster's group has been founded again
 * @param failed true if the member cannot use its files. If they are damaged, {@code voter} has a new id, under which
 *     the member can be added again
 * @param featureLevel the highest feature level that the member supports
 */
public record Identity(Voter voter, @Nullable String clusterId, long generation, boolean failed, int featureLevel) {}
