package dev.vedette.controller.agent;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import dev.vedette.topology.quorum.Mark;
import dev.vedette.topology.quorum.QuorumEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A master's replica links whose acknowledgements count, by client id. */
public final class CountedLinks {
    private final QuorumDriver driver;
    private final Store store;
    private final Map<Long, Copy> copies = new HashMap<>();
    private final Map<Long, Copy> nonMembers = new HashMap<>();

    /** The members' links whose replicas cannot take over, as with {@code replica-priority 0}, or have not said that they can. */
    private final Set<Long> unpromotable = new HashSet<>();

    CountedLinks(QuorumDriver driver, Store store) {
        this.driver = driver;
        this.store = store;
    }

    /** Returns why a replica with this identity, or with none, may not synchronize now, or null if it may. */
    public @Nullable String refusal(@Nullable CopyIdentity replica) {
        if (replica == null) {
            return driver.isWaitingMaster() ? "Can't SYNC while this server waits for its role" : null;
        }
        boolean ready =
                driver.hasWriteQuorum() ? store.replies().areHeld() : driver.identifiesLinks() && driver.isStarted();
        if (!ready || !driver.state().acceptsReplica(replica.clusterId(), replica.epoch())) {
            return "This server does not lead epoch " + replica.epoch() + " of cluster " + replica.clusterId();
        }
        // A link without a start id may be a displaced duplicate's.
        // It must not count once a snapshot can inherit its node's place.
        if (replica.startId().isEmpty() == driver.copies.hasSuccession()) {
            return "The maps of this server and the replica have different feature levels";
        }
        Node node = entry(replica.nodeId());
        boolean registered =
                replica.startId().isEmpty() || (node != null && node.startId().equals(replica.startId()));
        return registered ? null : "This server's map does not show the replica's current start";
    }

    private @Nullable Node entry(String nodeId) {
        ClusterMap map = driver.map();
        return map == null ? null : map.nodes().get(nodeId);
    }

    /**
     * Records a replica's progress.
     *
     * @param online false during a full sync; a link's first report is online only after a partial resync
     * @param acked the offset is 0 until the first acknowledgement
     */
    public void progressed(long clientId, CopyIdentity replica, boolean online, Mark acked) {
        if (!replica.member() && !nonMembers.containsKey(clientId) && refusal(replica) == null) {
            // The set may list a copy that has had no member's link in this epoch, such as a stopping former master.
            stopAwaiting(new Copy(replica.nodeId(), replica.copyId()));
        }
        Copy copy = (replica.member() ? copies : nonMembers)
                .computeIfAbsent(
                        clientId, _ -> new Copy(replica.nodeId(), online ? replica.copyId() : replica.nextCopyId()));
        if (replica.member() && online && acked.offset() > 0 && refusal(replica) == null) {
            driver.step(new QuorumEvent.Acked(copy, replica.epoch(), acked));
        }
    }

    /** Records whether the voters may promote a member. */
    public void setPromotable(long clientId, boolean promotable) {
        if (promotable) {
            unpromotable.remove(clientId);
        } else {
            unpromotable.add(clientId);
        }
    }

    /**
     * Returns whether replicas may get changes before this master's disk has them. After a crash, a master that is behind a replica looks
     * rolled back and cannot resume, so each member must be able to take over.
     */
    public boolean mayGetAhead() {
        return unpromotable.isEmpty() && store.replies().areHeld();
    }

    /** Returns the connected replicas that have {@code write-quorum-member no}. */
    List<Copy> nonMembers() {
        return nonMembers.values().stream().distinct().sorted().toList();
    }

    public void closed(long clientId) {
        nonMembers.remove(clientId);
        unpromotable.remove(clientId);
        Copy copy = copies.remove(clientId);
        if (copy != null) {
            stopAwaiting(copy);
        }
    }

    /** Stops counting the replicas that a sharded group has removed. The master would otherwise add one that is still connected to the set again. */
    void forgetRemoved(ClusterMap map) {
        new TreeMap<>(copies).forEach((clientId, copy) -> {
            if (map.isShardedGroup() && !map.nodes().containsKey(copy.nodeId())) {
                closed(clientId);
            }
        });
    }

    private void stopAwaiting(Copy copy) {
        if (!copies.containsValue(copy)) {
            driver.step(new QuorumEvent.LinkClosed(copy));
        }
    }

    /** Returns the change that hands this master's shard to a replica, or null if that is not in the in-sync set. */
    public @Nullable MapChange promotion(long clientId, long offset) {
        Shard shard = driver.state().shard();
        Copy copy = copies.get(clientId);
        Node node = copy == null ? null : entry(copy.nodeId());
        if (shard == null
                || copy == null
                || node == null
                || (driver.hasWriteQuorum() && !shard.inSync().contains(copy))) {
            return null;
        }
        Leader leader = new Leader(node.id(), node.startId(), copy.copyId());
        return new MapChange.Promote(shard.id(), shard.version(), leader, offset, List.of(), false);
    }

    /** Closes the links of an epoch that has ended. */
    void closeAll() {
        copies.clear();
        nonMembers.clear();
        unpromotable.clear();
        store.replication().closeReplicas();
    }
}
