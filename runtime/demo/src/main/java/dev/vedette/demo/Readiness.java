package dev.vedette.demo;

import dev.vedette.client.Endpoint;
import dev.vedette.client.ListedReplica;
import dev.vedette.client.Login;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.connection.SentinelLookup;
import dev.vedette.tools.connection.Transport;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the readiness of a plan's nodes. Every method sends new queries and blocks for the replies. */
final class Readiness {

    private static final Duration RESP_TIMEOUT = Duration.ofSeconds(2);
    private static final int CONNECT_MILLIS = 1000;
    private static final int READ_MILLIS = 2000;
    private static final int LOG_TAIL_BYTES = 16 * 1024;

    private final DemoPlan plan;
    private final ReplicationMode mode;

    Readiness(DemoPlan plan, ReplicationMode mode) {
        this.plan = plan;
        this.mode = mode;
    }

    /** Returns true if the node serves requests. A console that does has also joined the Hazelcast cluster. */
    boolean responds(Node node) {
        return node.kind() == DemoPlan.Kind.CONSOLE
                ? consoleState().isPresent()
                : ask(node, "PING").isPresent();
    }

    /** Returns the node's load and sync positions, and its last log lines. Numbers are removed from those, so that retries look alike. */
    List<String> signsOfProgress(Node node) {
        List<String> signs = new ArrayList<>();
        if (node.kind() == DemoPlan.Kind.SERVER) {
            info(node, "default")
                    .ifPresent(info ->
                            signs.add(info.text("loading_loaded_bytes") + "/" + info.text("master_sync_read_bytes")));
        }
        try (InputStream log = Files.newInputStream(node.log())) {
            log.skipNBytes(Math.max(0, Files.size(node.log()) - LOG_TAIL_BYTES));
            ByteText.of(log.readAllBytes())
                    .lines()
                    .skip(1)
                    .forEach(line -> signs.add(line.replaceAll("\\w*\\d\\w*", "")));
        } catch (IOException notYet) {
            signs.add("no log");
        }
        return signs;
    }

    /** Returns the master that has all replicas online, if there is one. */
    Optional<Node> master() {
        return masters().stream().findFirst();
    }

    /** Returns the masters that have all their replicas online. */
    List<Node> masters() {
        return plan.servers().stream()
                .filter(node -> info(node, "replication")
                        .filter(info -> info.text("role").equals("master")
                                && onlineReplicas(info) == mode.replicasPerMaster(plan))
                        .isPresent())
                .toList();
    }

    /** Returns true if every shard has a master that commits writes, with all its replicas in the in-sync set. */
    boolean inSync() {
        return plan.servers().stream()
                        .flatMap(node -> info(node, "replication").stream())
                        .filter(info -> info.text("quorum_status").equals("ok")
                                && info.number("quorum_in_sync_count", 0) == mode.replicasPerMaster(plan) + 1)
                        .count()
                == Math.max(1, mode.shards());
    }

    /** Returns true if no cluster-mode server has met another. */
    boolean serversAreAlone() {
        return allServersReport("cluster_known_nodes", "1");
    }

    /** Returns true if every slot is served, and there are enough voters to survive the loss of any server. */
    boolean clusterIsUp() {
        return allServersReport("cluster_state", "ok")
                && ask(plan.servers().getFirst(), "CONTROL MAP")
                        .map(Frame::text)
                        .filter(json -> MapJson.read(json, ClusterMap.class).hasAllVoters())
                        .isPresent();
    }

    private boolean allServersReport(String field, String value) {
        return plan.servers().stream()
                .allMatch(server -> info(server, "cluster")
                        .filter(info -> info.text(field).equals(value))
                        .isPresent());
    }

    private static Optional<InfoFields> info(Node node, String section) {
        return ask(node, "INFO " + section).map(Frame::text).map(InfoFields::parse);
    }

    /** Returns the master according to the sentinels. */
    Optional<Node> masterOfSentinels() {
        List<Endpoint> all = plan.sentinelNodes().stream()
                .<Endpoint>map(node -> Endpoint.of("127.0.0.1", node.port()))
                .toList();
        try {
            var view = new SentinelLookup(all, DemoPlan.MASTER_NAME, List.of(Login.NONE), Transport.PLAIN, RESP_TIMEOUT)
                    .view();
            return plan.servers().stream()
                    .filter(server -> server.port() == view.claim().master().port())
                    .findAny();
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Returns true if every sentinel knows all other sentinels and all replicas, and considers the master healthy. */
    boolean sentinelsAgree() {
        return plan.sentinelNodes().stream()
                .allMatch(node -> ask(node, "SENTINEL MASTER " + DemoPlan.MASTER_NAME)
                        .map(frame -> SentinelEntry.of(SentinelLookup.toReply(frame)))
                        .filter(master -> master.isHealthy()
                                && master.number("num-other-sentinels") == plan.sentinels() - 1
                                && master.number("num-slaves") == plan.replicas())
                        .isPresent());
    }

    /** Sends a command and returns the reply, or empty on a connection failure or an error reply. */
    private static Optional<Frame> ask(Node node, String command) {
        try (RawConnection client = RawConnection.loopback(node.port(), RESP_TIMEOUT)) {
            return Optional.of(client.call(command.split(" "))).filter(reply -> !reply.isError() && !reply.isNil());
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Returns true if the console gets status directly from every node, not just through other nodes' reports. */
    boolean consoleSeesAll() {
        Set<String> reporting = consoleState().map(Readiness::reporting).orElse(Set.of());
        return Stream.concat(plan.servers().stream(), plan.sentinelNodes().stream())
                .allMatch(node -> reporting.contains("127.0.0.1:" + node.port()));
    }

    private static Set<String> reporting(String state) {
        return new JsonObject(state)
                .getJsonArray("nodes").stream()
                        .map(JsonObject.class::cast)
                        .filter(node -> !node.getString("via").equals("mention"))
                        .map(node -> node.getString("id"))
                        .collect(Collectors.toSet());
    }

    private Optional<String> consoleState() {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create("http://localhost:" + plan.consolePort() + "/api/state")
                            .toURL()
                            .openConnection();
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout(READ_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    private static long onlineReplicas(InfoFields info) {
        return ListedReplica.allIn(info).stream()
                .filter(ListedReplica::isOnline)
                .count();
    }
}
