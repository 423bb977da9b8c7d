package dev.vedette.console.observe;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The shards of a deployment in cluster mode, according to one of its nodes. */
public record ShardMap(List<Shard> shards) {
    public static final int SLOTS = 16384;

    /** An inclusive range of slots. */
    public record Range(int first, int last) {}

    /**
     * A node of a shard.
     *
     * @param id the console's ID, {@code host:port}
     * @param clusterId the node's 40-character ID in the cluster
     * @param health {@code online}, {@code loading} or {@code fail}
     */
    public record Member(String id, String clusterId, boolean isMaster, String health) {
        public Member {
            id = NodeId.of(id);
        }
    }

    /** A master and its replicas. */
    public record Shard(List<Range> slots, List<Member> members) {
        public int slotCount() {
            return slots.stream()
                    .mapToInt(range -> range.last - range.first + 1)
                    .sum();
        }

        /** After a failover, the failed master is still listed as a master until it returns. */
        public Optional<Member> master() {
            return members.stream()
                    .filter(Member::isMaster)
                    .min(Comparator.comparing(member -> member.health.startsWith("fail")));
        }
    }

    public Optional<Member> masterOf(long slot) {
        return shards.stream()
                .filter(shard -> shard.slots.stream().anyMatch(range -> range.first <= slot && slot <= range.last))
                .findFirst()
                .flatMap(Shard::master);
    }

    /** Returns whether the node is the master of a shard that has slots. */
    public boolean servesSlots(String id) {
        return shards.stream()
                .filter(shard -> shard.slotCount() > 0)
                .flatMap(shard -> shard.master().stream())
                .anyMatch(master -> master.id.equals(id));
    }

    /** Returns whether this is the map of a node that is new or has been reset. */
    public boolean isLoneAndEmpty() {
        return assignedSlots() == 0 && members().count() == 1;
    }

    public int assignedSlots() {
        return shards.stream().mapToInt(Shard::slotCount).sum();
    }

    public Stream<Member> members() {
        return shards.stream().flatMap(shard -> shard.members.stream());
    }

    public Stream<String> ids() {
        return members().map(Member::id);
    }
}
