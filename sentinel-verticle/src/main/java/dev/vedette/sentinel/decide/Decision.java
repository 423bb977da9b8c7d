package dev.vedette.sentinel.decide;

import java.util.List;

/**
 * The result of one {@link Sentinel#step}.
 *
 * @param state the next state
 * @param effects the effects to execute, in order. If persistent state changed, the first is {@link
 *     Effect.Persist}, which must be fsynced before any message that depends on it is sent
 */
public record Decision(State state, List<Effect> effects) {}
