package dev.vedette.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How well a node serves as a master, or would serve. Part of its {@link NodeReport}.
 *
 * @param impairment why it cannot serve writes now, or null
 * @param impairedMs the time that it has spent impaired since it was last healthy for some seconds
 * @param impairedAtOffset its replication offset when the current impairment began
 * @param risks the impairments that it has, has recently had, or is close to
 * @param member its {@code write-quorum-member}
 * @param slowReplicas the replicas that it considers slow as their master
 * @param placing null unless it is a server of a sharded node
 */
public record Fitness(
        @Nullable Impairment impairment,
        long impairedMs,
        long impairedAtOffset,
        List<Impairment> risks,
        boolean member,
        List<Copy> slowReplicas,
        @Nullable Placing placing) {

    /**
     * What the voters must know before they move a copy.
     *
     * @param unclaimed true while it should fsync each write, but its data would not count after a crash, as before its first AOF is complete
     * @param redirecting true if it has just replied MOVED
     */
    public record Placing(boolean unclaimed, boolean redirecting) {}

    public boolean isUnclaimed() {
        return placing != null && placing.unclaimed;
    }

    public boolean isRedirecting() {
        return placing != null && placing.redirecting;
    }
}
