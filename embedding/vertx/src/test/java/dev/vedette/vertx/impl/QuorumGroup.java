package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.TestClient;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.Shard;
import dev.vedette.topology.WriteQuorum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Three in-process servers, and a voter that acts only when the test lets it. */
final class QuorumGroup implements AutoCloseable {

    final Server a;
    final Server b;
    final Server c;

    private final QuorumDeployment deployment;
    private final List<TestClient> clients = new ArrayList<>();
    private @Nullable ClusterMap map;

    /** Starts {@code a} as the master of {@code b} and {@code c}, all with these directives. */
    QuorumGroup(Path directory, String... directives) throws IOException {
        deployment = new QuorumDeployment(directory);
        a = add(null, directives);
        b = add(a, directives);
        c = add(a, directives);
    }

    Server add(@Nullable Server master, String... directives) throws IOException {
        String role = master == null ? "" : "\nreplicaof 127.0.0.1 " + master.port;
        return new Server(deployment.addServer(String.join("\n", directives) + role));
    }

    final class Server {
        final int port;
        final Path home;
        final DeployedNode node;

        private Server(DeployedNode node) {
            this.node = node;
            port = node.port();
            home = node.directory();
        }

        void start() throws IOException {
            begin("");
            node.awaitStarted(QuorumDeployment.deadline());
        }

        /** Starts the server without waiting until it has loaded its data. */
        void begin(String directive) throws IOException {
            deployment.configure(node, directive);
            node.start();
        }

        void stop() throws IOException {
            deployment.stop(node);
        }

        void kill() throws IOException {
            deployment.kill(node);
        }

        TestClient client() throws IOException {
            TestClient client = new TestClient(port);
            clients.add(client);
            return client;
        }

        String call(String... command) throws IOException {
            try (TestClient client = new TestClient(port)) {
                return String.valueOf(client.call(command).text());
            }
        }

        String info(String field) {
            return TestClient.info(port, "everything").getOrDefault(field, "absent");
        }

        void awaitInfo(String field, String value) {
            Eventually.equal(field + " of " + port, value, () -> info(field));
        }

        NodeReport report() {
            return MapJson.read(TestClient.text(port, "CONTROL", "POLL", "-1", "0"), NodeReport.class);
        }

        void put() {
            TestClient.text(port, "CONTROL", "PUT", MapJson.write(map()));
        }

        @Override
        public String toString() {
            return "127.0.0.1:" + port;
        }
    }

    ClusterMap map() {
        return Objects.requireNonNull(map);
    }

    Shard shard() {
        return map().onlyShard();
    }

    Founding founding(String clusterId) {
        NodeReport master = a.report();
        return new Founding(
                Map.of("voter", "127.0.0.1:1"),
                ClusterMap.ofGroup(
                        clusterId, WriteQuorum.MAJORITY, master.asLeader(), master.endpoint(), master.serving(), 3, 1));
    }

    /** Founds a group on {@code a}, and waits until all three servers are in sync. */
    QuorumGroup found(String clusterId) {
        String accepted = TestClient.text(a.port, "CONTROL", "FOUND", MapJson.write(founding(clusterId)));
        map = MapJson.read(accepted, Founding.class).map();
        voteUntilInSync(a, b, c);
        return this;
    }

    Outcome apply(MapChange change) {
        Outcome outcome = MapRules.apply(map(), change);
        map = outcome.map();
        return outcome;
    }

    /** Commits the proposals of these servers, and delivers the map to them. */
    void vote(Server... reachable) {
        for (Server server : reachable) {
            server.put();
            server.report().proposals().forEach(this::apply);
        }
        for (Server server : reachable) {
            server.put();
        }
    }

    /** Votes until the in-sync set is exactly these servers' current copies. */
    void voteUntilInSync(Server... members) {
        Eventually.holds("the in-sync set", () -> {
            vote(members);
            assertEquals(
                    List.of(members).stream()
                            .map(member -> member.report().copy())
                            .sorted()
                            .toList(),
                    shard().inSync());
        });
    }

    /** Commits the promotion without delivering the map. */
    Outcome promote(Server server) {
        NodeReport report = server.report();
        return apply(new MapChange.Promote(
                shard().id(), shard().version(), report.asLeader(), report.offset(), List.of(), false));
    }

    void refound(long generation) {
        map = map().refounded(generation);
    }

    @Override
    public void close() throws IOException {
        for (TestClient client : clients) {
            client.close();
        }
        deployment.close();
    }
}
