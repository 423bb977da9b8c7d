package dev.vedette.controller;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Copy;
import dev.vedette.topology.Node;
import dev.vedette.topology.Shard;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Advice for a shard that commits writes, but with fewer copies than intended. The texts have no final period. */
public record QuorumAdvice(ClusterMap map, Shard shard) {
    /** Returns the advice if writes are acknowledged with fewer copies than {@code write-quorum} specifies, or else null. */
    public @Nullable String unmetQuorum() {
        int wanted = Math.max(shard.minInSync(), map.writeQuorum().copies());
        return shard.inSync().size() >= wanted
                ? null
                : "write-quorum " + map.writeQuorum() + " is not in force: it needs " + wanted
                        + " in-sync copies, and has " + shard.inSync().size()
                        + ". Add replicas, wait for them to synchronize, or lower write-quorum";
    }

    /** Returns the most urgent advice, or null. */
    public @Nullable String text(List<Copy> slowReplicas, List<Copy> nonMembers) {
        String unmet = unmetQuorum();
        if (unmet != null) {
            return unmet;
        }
        if (!slowReplicas.isEmpty()) {
            return slow(slowReplicas);
        }
        String absent = absentReplicas(nonMembers);
        if (absent != null) {
            return absent;
        }
        return nonMembers.isEmpty() || 1 + map.replicasOf(shard).size() - nonMembers.size() > shard.minInSync()
                ? null
                : "Writes need " + shard.minInSync()
                        + " copies and there is no spare, because these replicas have write-quorum-member no: "
                        + addresses(nonMembers) + ". Add a replica, or set write-quorum to a lower number";
    }

    /** Returns the advice if the minimum leaves no spare copy only because it counts replicas that may have been retired. */
    private @Nullable String absentReplicas(List<Copy> nonMembers) {
        List<Node> replicas = map.replicasOf(shard);
        List<String> absent = replicas.stream()
                .filter(node -> shard.inSyncCopyOf(node.id()) == null)
                .filter(node ->
                        nonMembers.stream().noneMatch(copy -> copy.nodeId().equals(node.id())))
                .map(node -> node.endpoint().toString())
                .toList();
        int lowered = map.writeQuorum().minInSync(1 + replicas.size() - absent.size());
        return absent.isEmpty() || shard.inSync().size() > shard.minInSync() || lowered >= shard.minInSync()
                ? null
                : "Writes need " + shard.minInSync()
                        + " copies and there is no spare, because these replicas are not in sync: "
                        + String.join(" ", absent) + ". Start them, or remove them with "
                        + (map.sharded() ? "CLUSTER" : "SENTINEL QUORUM")
                        + " FORGET, which lowers the minimum to " + lowered;
    }

    public String slow(List<Copy> replicas) {
        return "These replicas are slow, and count only while the quorum needs them: " + addresses(replicas)
                + ". Check their CPU, disk and network. Set write-quorum-member no on a distant replica";
    }

    /** Lists the copies' addresses, or the node's id if the map no longer has it. */
    public String addresses(List<Copy> copies) {
        return copies.stream().map(this::address).collect(Collectors.joining(" "));
    }

    private String address(Copy copy) {
        Node node = map.nodes().get(copy.nodeId());
        return node == null ? copy.nodeId() : node.endpoint().toString();
    }
}
