package dev.vedette.testkit;

/** Sizes a slow test for its round. The Makefile's {@code ROUND} selects the short one; the default is the long one. */
public final class Round {

    private static final boolean SHORT = Boolean.getBoolean("vedette.short");

    private Round() {}

    public static boolean isShort() {
        return SHORT;
    }

    /** Returns the cases, the seeds or the size for this round. */
    public static <T> T choose(T inShortRound, T inLongRound) {
        return SHORT ? inShortRound : inLongRound;
    }
}
