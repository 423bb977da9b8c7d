package dev.vedette.node;

import dev.vedette.client.Endpoint;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of a starting node from one poll of all peers. The node first joins a group, which is durable, and then
 * starts its server. Only the first master founds the group; the other nodes copy it from any member, also years later.
 *
 * @param port the servers' port
 * @param present the reports, including {@code self}, in the order of their hosts
 * @param absent each other host, with the cause
 */
record StartRules(int port, PeerReport self, List<PeerReport> present, List<String> absent) {

    static final int HOSTS_MIN = 3;
    static final int QUORUM_SERVERS_MIN = 3;

    sealed interface Step {}

    record Wait(String reason) implements Step {}

    /** Only the operator can resolve this. */
    record Conflict(String message) implements Step {}

    record Join(GroupView group) implements Step {}

    /** @param master null to start as the master, or as a witness */
    record Serve(Endpoint.@Nullable Tcp master) implements Step {}

    Step next() {
        // Joining is durable, so a restart never founds a second group.
        if (self.group() != null) {
            return self.witness() ? new Serve(null) : serve();
        }
        // An existing group comes first: this node may be a member that has lost its disk.
        if (!members().isEmpty()) {
            return join(members());
        }
        // Nodes with different peer lists could each choose another first master.
        List<PeerReport> differing = where(peer -> !peer.settings().equals(self.settings()));
        if (!differing.isEmpty()) {
            String lists = present.stream()
                    .map(peer -> peer.host() + " has '" + peer.settings() + "'")
                    .collect(Collectors.joining("; "));
            return differing.stream().allMatch(peer -> peer.omits(self.host()))
                    ? new Wait(hosts(differing::contains) + " to found a group that this node can join: " + lists)
                    : new Conflict(
                            "The nodes' peer lists or settings differ: " + lists + ". Start them all with the same.");
        }
        // A majority is not enough, because the absent host may have the only data, or a group already.
        return absent.isEmpty() ? found() : waitForAbsent("to choose the first master");
    }

    /** Returns the reports of this node's group or, before it has joined, of the group that it would join. */
    List<PeerReport> members() {
        GroupView own = self.group();
        return where(peer -> {
            GroupView group = peer.group();
            if (group == null || own == null) {
                return group != null && peer.lastingSettings().equals(self.lastingSettings());
            }
            return !own.hasMap() || !group.hasMap() || own.clusterId().equals(group.clusterId());
        });
    }

    /**
     * Returns the group's mode. A map proves quorum mode. Without one, any member's record of the other mode decides, because a node that
     * has lost its record reports the default.
     */
    boolean writeQuorum() {
        return hasMap()
                || (members().stream()
                                .filter(PeerReport::isNode)
                                .flatMap(member -> Stream.ofNullable(member.group()))
                                .allMatch(GroupView::writeQuorum)
                        && where(peer -> !peer.witness()).size() + absent.size() >= QUORUM_SERVERS_MIN);
    }

    private boolean hasMap() {
        return members().stream()
                .flatMap(member -> Stream.ofNullable(member.group()))
                .anyMatch(GroupView::hasMap);
    }

    /**
     * Identifies the processes that this poll has reached. The node publishes it after it has taken the step. A founder waits until
     * all nodes show its own value, so none can still act on a reply from an earlier process.
     */
    String seen() {
        return present.stream().map(PeerReport::runId).collect(Collectors.joining(","));
    }

    private Step found() {
        List<PeerReport> servers = where(peer -> !peer.witness());
        // With two voters, the failure of either would leave no majority for a failover.
        if (present.size() < HOSTS_MIN) {
            return new Conflict(
                    "To found a group, --peers must list at least three different hosts. One of them may run with --witness.");
        } else if (servers.size() < 2) {
            return new Conflict(
                    "A group needs two servers, but " + hosts(PeerReport::witness) + " run with --witness.");
        }
        // The replicas will replace their data with the master's, so it must include theirs. All nodes sort the hosts
        // alike, and so choose the same one.
        Optional<PeerReport> first = servers.stream()
                .filter(server ->
                        servers.stream().allMatch(other -> server.data().covers(other.data())))
                .findFirst();
        if (first.isEmpty()) {
            return new Conflict(
                    hosts(peer -> !peer.data().isEmpty())
                            + " have unrelated data, so none can be the first master. Keep one host's dump and AOF, move the others' away, and start the nodes again.");
        }
        String behind = hosts(peer -> !peer.seen().equals(seen()));
        if (!behind.isEmpty()) {
            return new Wait(behind + " to confirm that all peers are present");
        }
        // Listed for an early failover, except those with older data, which must not be promoted yet.
        List<Endpoint.Tcp> replicas = servers.stream()
                .filter(server -> !server.equals(self)
                        && (server.data().isEmpty() || server.data().covers(self.data())))
                .map(server -> Endpoint.of(server.host(), port))
                .toList();
        return first.get().equals(self)
                ? new Join(new GroupView(
                        ownServer(),
                        0,
                        replicas,
                        servers.size() >= QUORUM_SERVERS_MIN,
                        present.size() / 2 + 1,
                        Map.of(),
                        ""))
                : new Wait(first.get().host() + " to become the first master");
    }

    private Step join(List<PeerReport> members) {
        String objection = objectionToJoining(members);
        if (objection != null) {
            return new Conflict(objection);
        }
        GroupView group = newest(members);
        boolean covered = members.stream().anyMatch(member -> member.data().covers(self.data()));
        // A full sync may discard only data that a member has too. At the master's address, this node would instead
        // overwrite the members' newer data.
        if (self.data().isEmpty() || covered && !group.master().equals(ownServer())) {
            return new Join(group);
        }
        return absent.isEmpty()
                ? new Conflict(self.host() + " has data that is not known to belong to the group of "
                        + hosts(members::contains)
                        + ". Joining would replace it. Move its dump and AOF away, and start it again.")
                : waitForAbsent("to compare this node's data with the group's");
    }

    /** A founder's peer list identifies its group. Any other node must show that it belongs there, and that the members can use it. */
    private @Nullable String objectionToJoining(List<PeerReport> members) {
        if (members.stream().anyMatch(member -> member.settings().equals(self.settings()))) {
            return null;
        }
        String hosts = hosts(members::contains);
        List<GroupView> views = members.stream()
                .flatMap(member -> Stream.ofNullable(member.group()))
                .toList();
        if (views.stream()
                        .filter(GroupView::hasMap)
                        .map(GroupView::clusterId)
                        .distinct()
                        .count()
                > 1) {
            return hosts + " belong to different groups. List the members of one group in --peers.";
        } else if (members.stream().anyMatch(this::hasOtherSecret)) {
            return "This node's --cluster-secret-file differs from that of " + hosts + ". Copy the group's file.";
        }
        boolean resolves = views.stream()
                .flatMap(view -> view.sentinels().values().stream())
                .anyMatch(sentinel -> Peers.isName(sentinel.host()));
        return Peers.isName(self.host())
                        && !resolves
                        && views.stream().anyMatch(view -> !view.sentinels().isEmpty())
                ? "The group of " + hosts
                        + " uses IP addresses, and resolves no names. Give this host's IP address instead of "
                        + self.host() + "."
                : null;
    }

    private boolean hasOtherSecret(PeerReport member) {
        PeerReport.Shared own = self.shared();
        PeerReport.Shared its = member.shared();
        return own != null
                && its != null
                && !own.secretIds().equals(its.secretIds())
                && Collections.disjoint(own.secretIds(), its.secretIds());
    }

    private Step serve() {
        List<PeerReport> members = members();
        // In quorum mode, the voters correct an outdated role before any write is acknowledged.
        // Without a map, that mode is certain only if no absent host can be a witness.
        boolean quorumMode = hasMap() || (absent.isEmpty() && writeQuorum());
        if (!quorumMode && members.size() <= (present.size() + absent.size()) / 2) {
            return waitForAbsent("because only a majority of the sentinels can name the master");
        }
        Endpoint.Tcp master = newest(members).master();
        if (!master.equals(ownServer())) {
            return new Serve(master);
        }
        if (!self.data().isEmpty()) {
            return new Serve(null);
        }
        // An empty master would wipe its replicas. It serves only when every host has reported that it is empty too.
        String holders = hosts(peer -> !peer.empty());
        if (!holders.isEmpty()) {
            return new Wait("a failover, because this master has no data, and " + holders + " may have some");
        }
        return absent.isEmpty() ? new Serve(null) : waitForAbsent("or a failover, because this master has no data");
    }

    private static GroupView newest(List<PeerReport> members) {
        return members.stream()
                .flatMap(member -> Stream.ofNullable(member.group()))
                .max(Comparator.comparingLong(GroupView::epoch))
                .orElseThrow();
    }

    private Endpoint.Tcp ownServer() {
        return Endpoint.of(self.host(), port);
    }

    private Wait waitForAbsent(String purpose) {
        return new Wait(
                (absent.isEmpty() ? hosts(peer -> peer.group() == null) : String.join(", ", absent)) + " " + purpose);
    }

    private List<PeerReport> where(Predicate<PeerReport> test) {
        return present.stream().filter(test).toList();
    }

    private String hosts(Predicate<PeerReport> test) {
        return where(test).stream().map(PeerReport::host).collect(Collectors.joining(", "));
    }
}
