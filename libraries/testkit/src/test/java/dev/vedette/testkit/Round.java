package dev.vedette.testkit;

import java.util.List;

/** Sizes a slow test for its round. {@code make test} and {@code .ci/run} are short; the default is long. */
public final class Round {

    static final String SHORT_PROPERTY = "vedette.short";
    static final String SEED_PROPERTY = "vedette.sample";

    private static final boolean SHORT = Boolean.getBoolean(SHORT_PROPERTY);

    private Round() {}

    public static boolean isShort() {
        return SHORT;
    }

    /** Returns the cases, the seeds or the size for this round. */
    public static <T> T choose(T inShortRound, T inLongRound) {
        return SHORT ? inShortRound : inLongRound;
    }

    /** Returns the seed of a random test: {@code vedette.sim.seed}, or else a fixed one in a short round and a new one in a long round. */
    public static long seed() {
        return Long.getLong("vedette.sim.seed", choose(1L, System.nanoTime()));
    }

    /** Returns all cases, or in a short round the one that the property {@code vedette.sample} selects. */
    public static <T> List<T> sample(List<T> cases) {
        return choose(List.of(cases.get(Math.floorMod(Long.getLong(SEED_PROPERTY, 0), cases.size()))), cases);
    }
}
