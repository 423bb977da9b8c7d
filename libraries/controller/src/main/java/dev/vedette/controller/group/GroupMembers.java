package dev.vedette.controller.group;

import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.voter.Mode;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Node;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The voter's duties for a group of nodes. It admits each node that reports to it, forgets the processes of removed hosts, and passes the
 * group to its own node. Without a subscriber, it does nothing.
 */
final class GroupMembers implements GroupMap {
    private final GroupMode mode;
    private @Nullable Subscriber node;
    private @Nullable GroupView published;

    GroupMembers(GroupMode mode) {
        this.mode = mode;
    }

    void subscribe(Subscriber subscriber) {
        node = subscriber;
        publish();
    }

    @Nullable
    MemberStatus status() {
        return node == null ? null : node.status();
    }

    boolean isInUse() {
        return node != null && node.isInUse();
    }

    /** Returns the ID of the node's group, or an empty string. */
    String groupId() {
        return node == null ? "" : node.status().groupId();
    }

    /** Returns the group that was last passed to the node, or else the map's. */
    Group group() {
        ClusterMap map = mode.map();
        Group adopted = map == null ? null : map.group();
        return adopted != null ? adopted : published == null ? Group.NONE : published.group();
    }

    /** Notifies the node of a change, and has the sentinel forget the hosts that have left the map. */
    void publish() {
        if (node == null) {
            return;
        }
        GroupView view = view(node, mode.monitor.watch());
        if (!view.equals(published)) {
            published = view;
            node.changed(view);
        }
        ClusterMap map = mode.map();
        view.group().departed().forEach((id, host) -> {
            if (map == null || host.serverIn(map) == null) {
                mode.monitor.forget(id, host);
            }
        });
    }

    private GroupView view(Subscriber subscriber, Monitor.Watch watch) {
        ClusterMap map = mode.map();
        ClusterMap last = mode.maps().last();
        Group adopted = map == null ? null : map.group();
        return new GroupView(
                adopted != null ? adopted : subscriber.provisional(last, watch.sentinels()),
                adopted != null,
                map == null ? "" : map.clusterId(),
                map == null ? 0 : map.version(),
                last == null ? null : last.writeQuorum(),
                watch.master(),
                watch.epoch(),
                watch.quorum(),
                watch.servers());
    }

    @Override
    public Image image() {
        Monitor.Watch watch = mode.monitor.watch();
        return new Image(
                view(Objects.requireNonNull(node), watch),
                mode.map(),
                statuses(),
                mode.controller.nodes.reports(),
                watch.sentinels(),
                mode.controller.hasMajority());
    }

    private List<PeerStatus> statuses() {
        return Stream.concat(Stream.of(mode.self(mode.monitor.view())), mode.peers().stream())
                .toList();
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        return mode.controller.log.propose(change);
    }

    @Override
    public void statusChanged() {
        mode.controller.schedule();
    }

    /**
     * Returns the group for a first map, or null. A group without an ID comes from an earlier release. It gets a map once its running
     * hosts are upgraded, and one with its newest settings proposes that.
     */
    @Nullable
    Group toFound() {
        if (node == null) {
            return null;
        }
        Group group = group();
        Set<String> missing =
                new HashSet<>(group.id().isEmpty() ? group.members().keySet() : Set.of());
        missing.removeAll(mode.monitor.watch().downSentinels());
        for (PeerStatus status : statuses()) {
            MemberStatus member = status.member();
            if (status.featureLevel() < FeatureLevel.GROUP
                    || (member != null && member.revision() > group.revision())) {
                return null;
            }
            missing.remove(status.runId());
        }
        return missing.isEmpty() ? group : null;
    }

    /** Returns the changes that bring the map in line with the nodes. */
    List<MapChange> verdicts(ClusterMap map) {
        List<MapChange> changes = new ArrayList<>();
        Group adopted = map.group();
        if (adopted != null) {
            statuses()
                    .forEach(status ->
                            Optional.ofNullable(status.admission(map, adopted)).ifPresent(changes::add));
        } else if (node != null && map.featureLevel() >= FeatureLevel.GROUP) {
            changes.add(new MapChange.AdoptGroup(group(), map.definitions().entries()));
        }
        for (Group.Member host : group().departed().values()) {
            Node server = host.serverIn(map);
            // A server that still runs would register again.
            if (server != null
                    && !map.onlyShard().ledBy(server.id())
                    && mode.rules(map).reportOf(server.id()) == null) {
                changes.add(new MapChange.Forget(server.id()));
            }
        }
        return changes;
    }

    /** Returns the removal of a voter whose host has been removed and has stopped, or null. */
    Mode.@Nullable VoterChange departure(List<Voter> voters, PeerStatus self) {
        Collection<Group.Member> departed = group().departed().values();
        return voters.stream()
                .filter(voter -> departed.stream().anyMatch(host -> host.hasAddress(voter.address())))
                .filter(voter -> !MembershipRules.isRunning(voter, self, mode.peers()))
                .map(voter -> new Mode.VoterChange(null, voter))
                .findFirst()
                .orElse(null);
    }
}
