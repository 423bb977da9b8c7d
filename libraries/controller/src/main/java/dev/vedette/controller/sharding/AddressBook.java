package dev.vedette.controller.sharding;

import dev.vedette.controller.Transport.Topic;
import dev.vedette.controller.VoterStatus;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Node;
import dev.vedette.topology.NodeReport;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes that have restarted at another address. A node that no voter polls greets the voters and a few other
 * nodes, and they exchange the addresses that differ from the map. These are only hints: the map changes when a voter has
 * reached the node there.
 */
final class AddressBook {

    /**
     * A greeting, or the reply to one.
     *
     * @param host the sender's announced host, or empty if the receiver should use the connection's
     * @param voters the voters in the sender's map
     */
    record Greeting(
            String clusterId, String nodeId, String host, int port, Map<String, String> hints, List<String> voters) {}

    private static final Topic<Greeting, Greeting> TOPIC = new Topic<>("greet", Greeting.class, Greeting.class);

    /** How many nodes other than the voters are greeted in one round. */
    private static final int SAMPLE = 3;

    private final LocalNode node;
    private final Map<String, String> hints = new HashMap<>();
    private List<String> reportedVoters = List.of();

    AddressBook(LocalNode node) {
        this.node = node;
        node.transport().serve(TOPIC, (greeting, host) -> {
            learn(greeting, (greeting.host().isEmpty() ? host : greeting.host()) + ":" + greeting.port());
            return Future.succeededFuture(greeting());
        });
    }

    /** Returns the address at which a node was last seen, or null if that is the one in the map. */
    @Nullable
    String hint(String nodeId) {
        return hints.get(nodeId);
    }

    private Greeting greeting() {
        NodeReport self = node.report();
        ClusterMap map = node.map();
        return new Greeting(
                self.clusterId(),
                self.nodeId(),
                node.settings().get().announcedHost(),
                self.endpoint().clusterPort(),
                new HashMap<>(hints),
                map == null ? List.of() : map.voters());
    }

    Future<Void> greet(String address) {
        return node.transport()
                .request(address, TOPIC, greeting())
                .onSuccess(reply -> learn(reply, address))
                .mapEmpty();
    }

    private void learn(Greeting greeting, String address) {
        ClusterMap map = node.map();
        if (map == null || !map.clusterId().equals(greeting.clusterId())) {
            return;
        }
        greeting.hints().forEach(hints::putIfAbsent);
        hints.put(greeting.nodeId(), address);
        hints.entrySet().removeIf(hint -> {
            Node listed = map.nodes().get(hint.getKey());
            return listed == null || listed.endpoint().clusterAddress().equals(hint.getValue());
        });
        reportedVoters = greeting.voters();
        VoterStatus status = node.log().status();
        if (node.log().map() != null
                && (status.leader() == null || !status.unresponsive().isEmpty())) {
            // If the sender is a voter, this gives its new address to Raft.
            var _ = node.log().identify(address);
        }
    }

    /**
     * Greets the voters and a random sample of the other known addresses.
     *
     * @param discovered the client addresses of the servers in the Hazelcast cluster
     */
    void search(ClusterMap map, List<String> discovered) {
        Set<String> others = new LinkedHashSet<>();
        map.nodes().values().forEach(other -> others.add(other.endpoint().clusterAddress()));
        Set<String> found = new LinkedHashSet<>(hints.values());
        // A server that moves keeps its ports, so the map shows which cluster port belongs to a client port.
        Map<Integer, Integer> clusterPorts = map.nodes().values().stream()
                .map(Node::endpoint)
                .collect(Collectors.toMap(e -> e.portFor(false), e -> e.clusterPort(), (first, second) -> first));
        for (String server : discovered) {
            HostPort at = HostPort.parse(server);
            if (clusterPorts.containsKey(at.port())) {
                found.add(at.host() + ":" + clusterPorts.get(at.port()));
            }
        }
        Set<String> targets = new LinkedHashSet<>(map.voters());
        targets.addAll(reportedVoters);
        // A host name still leads to its node after all IP addresses have changed.
        for (Node other : map.nodes().values()) {
            Endpoint at = other.endpoint();
            if (!at.hostname().isEmpty()) {
                (targets.contains(at.clusterAddress()) ? targets : found).add(at.hostname() + ":" + at.clusterPort());
            }
        }
        targets.addAll(sample(others));
        targets.addAll(sample(found));
        targets.forEach(this::greet);
    }

    private List<String> sample(Set<String> addresses) {
        List<String> shuffled = new ArrayList<>(addresses);
        Collections.shuffle(shuffled, node.platform().random());
        return shuffled.subList(0, Math.min(SAMPLE, shuffled.size()));
    }
}
