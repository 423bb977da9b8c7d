package dev.vedette.node;

import dev.vedette.client.ShardedGroups;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.controller.node.Redirect;
import dev.vedette.info.InfoFields;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Shard;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.ShardingProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The actions of SENTINEL NODE that only a sharded group has. A change that takes long replies {@code PENDING revision subject hosts}. The
 * client then repeats {@code PROGRESS revision subject} at any of those hosts, until the reply starts with DONE.
 */
record ShardedCommands(ShardedGroupMode voter, ShardServers servers) {
    /** The subject of a change of the number of shards. Any other is a host, and no host has such a name. */
    static final String SHARDS = "*";

    /** Only a voter hears from all hosts, which the checks of a change need. */
    void requireVoter() {
        if (!voter.controller.votes()) {
            throw Redirect.to(voter.image(), (_, status) -> !status.votesIn().isEmpty());
        }
    }

    private ClusterMap map() {
        return Objects.requireNonNull(voter.map());
    }

    String pending(String subject) {
        Group group = Objects.requireNonNull(map().group());
        return "PENDING " + group.revision() + " " + subject + " " + String.join(",", group.hosts());
    }

    String progress(String revision, String subject) {
        ShardingProgress progress = ShardingProgress.of(map());
        Group group = Objects.requireNonNull(map().group());
        if (group.revision() < InfoFields.whole(revision, 0)) {
            return "Waiting for the group's map.";
        } else if (subject.equals(SHARDS)) {
            int shards = progress.wanted().shards();
            return progress.ofShards().isEmpty()
                    ? "DONE The group has " + shards + (shards == 1 ? " shard." : " shards.")
                    : withOwnProblem(progress.ofShards());
        } else if (!group.hosts().contains(subject)) {
            return "DONE Removed " + subject + ".";
        } else if (progress.ofHost(subject).isEmpty()) {
            throw new IllegalStateException("The removal of " + subject + " has been cancelled");
        }
        return withOwnProblem(progress.ofHost(subject));
    }

    /** Only this host knows why it cannot start a server. The client asks every host in turn. */
    private String withOwnProblem(String progress) {
        return (progress + " " + voter.serverProblem()).strip();
    }

    /** Returns the reply to a cancellation that is about to be committed. */
    String kept(String host) {
        return ShardingProgress.of(map()).ofHost(host).isEmpty()
                ? host + " is not being removed."
                : "Cancelled the removal of " + host + ".";
    }

    /** Returns the lines of SHOW. */
    List<String> describe() {
        ClusterMap map = map();
        ShardingProgress progress = ShardingProgress.of(map);
        List<String> lines = new ArrayList<>(
                List.of(Sharding.SHARDS + " " + progress.wanted().shards()));
        for (Shard shard : map.shards().values()) {
            lines.add("shard " + shard.slots().size() + " slots, master "
                    + map.masterOf(shard).endpoint() + ", replicas "
                    + map.replicasOf(shard).stream()
                            .map(replica -> replica.endpoint().toString())
                            .sorted()
                            .collect(Collectors.joining(" ")));
        }
        Stream.of(progress.all()).filter(text -> !text.isEmpty()).forEach(lines::add);
        return lines;
    }

    /** Returns the lines of INFO. */
    String info() {
        GroupView view = voter.image().view();
        ShardingProgress progress = ShardingProgress.of(map());
        return "node_shards:" + progress.wanted().shards()
                + "\r\n" + ShardedGroups.SEED_FIELD + ":" + view.master()
                + "\r\nnode_sentinels:"
                + view.group().members().values().stream()
                        .map(Group.Member::address)
                        .sorted()
                        .collect(Collectors.joining(" "))
                + "\r\nnode_change:" + progress.all()
                + "\r\nnode_problem:" + voter.serverProblem().replaceAll("[\r\n]", " ") + "\r\n";
    }
}
