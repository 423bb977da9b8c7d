package dev.vedette.membership;

import java.util.Set;

/** Thins out a periodic repair once the members have been the same for a while, because faults come with their changes. One thread uses it. */
final class SettledMembers {
    private final int rounds;

    private Set<?> members = Set.of();
    private long unchangedRounds;

    /** @param rounds the members are settled after this many rounds, and then only one in this many is due */
    SettledMembers(int rounds) {
        this.rounds = rounds;
    }

    /**
     * Counts a round, and returns whether it may be skipped.
     *
     * @param healthy false if the caller knows of something to repair
     */
    boolean skipsRound(Set<?> current, boolean healthy) {
        unchangedRounds = healthy && current.equals(members) ? unchangedRounds + 1 : 0;
        members = current;
        return unchangedRounds > rounds && unchangedRounds % rounds != 0;
    }
}
