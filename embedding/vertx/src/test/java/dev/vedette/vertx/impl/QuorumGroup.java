package dev.vedette.vertx.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.store.config.ServerConfig;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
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
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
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

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(16));
    private final Path directory;
    private final List<Server> servers = new ArrayList<>();
    private final List<TestClient> clients = new ArrayList<>();
    private @Nullable ClusterMap map;

    /** Starts {@code a} as the master of {@code b} and {@code c}, all with these directives. */
    QuorumGroup(Path directory, String... directives) throws IOException {
        this.directory = directory;
        a = add(null, directives);
        b = add(a, directives);
        c = add(a, directives);
    }

    Server add(@Nullable Server master, String... directives) throws IOException {
        Server server = new Server(Ports.reserve(), Files.createDirectory(directory.resolve("n" + servers.size())));
        server.lines.addAll(
                List.of("port " + server.port, "bind 127.0.0.1", "save \"\"", "repl-diskless-sync-delay 0"));
        server.lines.addAll(List.of(directives));
        if (master != null) {
            server.lines.add("replicaof 127.0.0.1 " + master.port);
        }
        servers.add(server);
        server.start();
        return server;
    }

    final class Server {
        final int port;
        final Path home;
        private final List<String> lines = new ArrayList<>();
        private volatile @Nullable EmbeddedServer running;

        private Server(int port, Path home) {
            this.port = port;
            this.home = home;
        }

        void start() {
            begin().await();
        }

        /** Starts the server. The future completes when it has loaded its data. */
        Future<?> begin(String... directives) {
            lines.addAll(List.of(directives));
            EmbeddedServer server = new EmbeddedServer(
                    () -> ServerConfig.of(home, lines.toArray(String[]::new)), System::getLogger, () -> 0, () -> {});
            return vertx.deployVerticle(server).andThen(deployed -> running = deployed.succeeded() ? server : null);
        }

        /** Shuts down as on SIGTERM. */
        void stop() {
            vertx.undeploy(Objects.requireNonNull(running).deploymentID()).await();
            running = null;
        }

        void kill() {
            Objects.requireNonNull(running).markKilled();
            stop();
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
        servers.reversed().stream().filter(server -> server.running != null).forEach(Server::kill);
        vertx.close().await();
    }
}
