package dev.vedette.controller.node;

import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The node that a directory belongs to. Its member ID is that of the sentinel's files beside it.
 *
 * @param groupId empty while a group of an earlier release has none
 * @param peers the hosts on the command line of its last start
 * @param durability the values that the node has taken from its group when it joined. The map's own values override them
 * @param founded true if the group had a map by then
 */
public record DirectoryOwner(
        String groupId,
        String host,
        List<String> peers,
        Map<String, String> durability,
        boolean founded,
        boolean removed) {
    public static final String REMOVED =
            "This node has been removed from its group. To join again, start it with an empty directory.";

    private static final String FOR_A_COPY =
            " To found another group with its data, delete all files but the dump and the AOF.";

    /**
     * Returns why a node with this command line must not use the directory, or null. A copy would vote and confirm writes in the
     * name of the original, and a moved directory cannot prove that it is none.
     *
     * @param stored the group as the directory has it
     */
    public @Nullable String refusal(Hello.Configuration node, Group stored) {
        String self = node.member().host();
        String owner = "has the files of " + host
                + (groupId.isEmpty() ? ", a member of a group" : ", a member of group " + groupId);
        if (!host.equals(self)) {
            return owner + ", but this node is " + self
                    + ". Check --bind and --dir. If that host has moved here, start with an empty directory,"
                    + " and then run 'vedette group remove " + host + "'." + FOR_A_COPY;
        } else if (Group.differ(groupId, stored.id())) {
            return owner + ", but the map of group " + stored.id() + ". Start with an empty directory.";
        }
        if (!isSharded() && node.durability().containsKey(Sharding.SHARDS)) {
            return owner
                    + ", which is not sharded. Omit --shards. To move its data, found a sharded group in new directories, and use 'vedette import'.";
        }
        Set<String> known = new HashSet<>(peers);
        known.addAll(stored.hostsEver());
        known.remove(self);
        return Collections.disjoint(known, node.peers())
                ? owner + ", but --peers lists no other host of that group: " + String.join(", ", new TreeSet<>(known))
                        + ". Correct --peers." + FOR_A_COPY
                : null;
    }

    public boolean isSharded() {
        return durability.containsKey(Sharding.SHARDS);
    }

    /** Returns the owner after a start with these peers, or after the group has changed. */
    public DirectoryOwner updated(List<String> newPeers, Group group, String memberId) {
        String id = groupId.isEmpty() ? group.id() : groupId;
        return new DirectoryOwner(
                id,
                host,
                newPeers,
                durability,
                founded || (group.sharding() != null && !group.members().isEmpty()),
                removed || group.removed().containsKey(memberId));
    }
}
