package dev.vedette.controller;

import org.jspecify.annotations.Nullable;

/**
 * The result of a committed proposal. A proposal that was sent again after a leader change can be refused because its
 * first copy was applied, so the map is the authority on what happened.
 *
 * @param version the map's version after the proposal
 * @param refusal why the change was not applied, or null if it was
 */
public record Verdict(long version, @Nullable String refusal) {}
