package dev.vedette.launcher.group;

import dev.vedette.client.Endpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step of a starting node from one poll of all peers. The node first joins a group, which is durable, and then
 * starts its server. Only the first master founds the group; the other nodes copy it from any member.
 *
 * @param port the servers' port
 * @param writeQuorum whether this node's server uses quorum mode
 * @param present the reports, including {@code self}, in the order of their hosts
 * @param absent each other host, with the cause
 */
record StartRules(int port, boolean writeQuorum, PeerReport self, List<PeerReport> present, List<String> absent) {

    private static final int QUORUM_SERVERS_MIN = 3;

    sealed interface Step {}

    record Wait(String reason) implements Step {}

    /** Only the operator can resolve this. */
    record Conflict(String message) implements Step {}

    record Join(GroupView group) implements Step {}

    /** @param master null to start as the master, or as a witness */
    record Serve(Endpoint.@Nullable Tcp master) implements Step {}

    Step next() {
        if (self.group() != null) {
            return self.witness() ? new Serve(null) : serve();
        }
        List<PeerReport> members =
                where(peer -> peer.group() != null && peer.settings().equals(self.settings()));
        if (!members.isEmpty()) {
            return join(members);
        }
        if (present.stream().anyMatch(peer -> !peer.settings().equals(self.settings()))) {
            return new Conflict("The nodes' peer lists or settings differ: "
                    + present.stream()
                            .map(peer -> peer.host() + " has '" + peer.settings() + "'")
                            .collect(Collectors.joining("; "))
                    + ". Start them all with the same.");
        }
        return absent.isEmpty() ? found() : waitForAbsent("to choose the first master");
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
        if (servers.size() < 2) {
            return new Conflict(
                    "A group needs two servers, but " + hosts(PeerReport::witness) + " run with --witness.");
        }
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
                ? new Join(new GroupView(ownServer(), 0, replicas, servers.size() >= QUORUM_SERVERS_MIN))
                : new Wait(first.get().host() + " to become the first master");
    }

    private Step join(List<PeerReport> members) {
        GroupView group = newest(members);
        boolean covered = members.stream().anyMatch(member -> member.data().covers(self.data()));
        if (self.data().isEmpty() || covered && !group.master().equals(ownServer())) {
            return new Join(group);
        }
        return absent.isEmpty()
                ? new Conflict(self.host() + " has data that is not known to belong to the group of "
                        + hosts(members::contains)
                        + ". Joining would replace it. Move its dump and AOF away, and start it again.")
                : waitForAbsent("to compare this node's data with the group's");
    }

    private Step serve() {
        List<PeerReport> members = where(peer -> peer.group() != null);
        // In quorum mode, the voters correct an outdated role before any write is acknowledged.
        if (!writeQuorum && members.size() <= (present.size() + absent.size()) / 2) {
            return waitForAbsent("because only a majority of the sentinels can name the master");
        }
        Endpoint.Tcp master = newest(members).master();
        if (!master.equals(ownServer())) {
            return new Serve(master);
        }
        if (!self.data().isEmpty()) {
            return new Serve(null);
        }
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
