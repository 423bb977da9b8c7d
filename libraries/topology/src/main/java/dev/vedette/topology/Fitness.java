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
 * @param unclaimed true while it should fsync each write, but its data would not count after a crash, as before its first AOF is complete
 * @param redirecting true if it is a sharded node's server, and has just replied MOVED
 */
public record Fitness(
        @Nullable Impairment impairment,
        long impairedMs,
        long impairedAtOffset,
        List<Impairment> risks,
        boolean member,
        List<Copy> slowReplicas,
        boolean unclaimed,
        boolean redirecting) {}
