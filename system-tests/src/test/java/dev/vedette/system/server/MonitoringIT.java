package dev.vedette.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.ConsoleVerticle;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.PrometheusText;
import dev.vedette.testkit.PrometheusText.Sample;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The metrics and the health of real servers, at their own ports and in a console. */
@Execution(ExecutionMode.CONCURRENT)
class MonitoringIT {

    private static final Path EXAMPLES = Path.of("..", "examples", "monitoring");
    private static final Pattern METRIC = Pattern.compile("\\b(redis|vedette)_\\w+");

    @TempDir
    Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private PrometheusText metrics(int port) throws IOException, InterruptedException {
        HttpResponse<String> answer = get(port, "/metrics");
        assertEquals(200, answer.statusCode(), answer.body());
        return PrometheusText.parse(answer.body());
    }

    /** Lines without comments. */
    private static List<String> lines(String resource) throws IOException {
        return Files.readAllLines(Path.of("src", "test", "resources", resource)).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** Returns the metric names in the expressions of a dashboard or a rules file. */
    private static Set<String> named(String expressions) {
        Set<String> metrics = new TreeSet<>();
        METRIC.matcher(expressions).results().forEach(found -> metrics.add(found.group()));
        return metrics;
    }

    @Test
    void hasWhatTheExporterHasAndWhatDashboardsAskFor() throws Exception {
        int ofMaster = Ports.reserve();
        int ofReplica = Ports.reserve();
        Vertx vertx = Vertx.vertx();
        try (Servers servers = new Servers(directory);
                Node sentinel = new Node(Maker.VEDETTE, Node.Kind.SENTINEL, directory.resolve("s"), Ports.reserve())) {
            Node master = servers.start(Maker.VEDETTE, "metrics-port " + ofMaster, "slowlog-log-slower-than 0");
            Node replica =
                    servers.start(Maker.VEDETTE, "metrics-port " + ofReplica, "replicaof 127.0.0.1 " + master.port());
            sentinel.configure(List.of("sentinel monitor m 127.0.0.1 " + master.port() + " 1"));
            sentinel.start();
            try (TestClient client = master.connect()) {
                client.text("SET", "key", "value");
                client.call("LPUSH", "key", "value");
            }
            replica.awaitSynced(master);

            List<Sample> own = new ArrayList<>(metrics(ofMaster).samples());
            own.addAll(metrics(ofReplica).samples());
            for (String line : lines("exporter-metrics.txt")) {
                List<String> words = List.of(line.split(" "));
                assertTrue(
                        own.stream()
                                .anyMatch(sample -> sample.metric().equals(words.getFirst())
                                        && sample.labels().keySet().containsAll(words.subList(1, words.size()))),
                        line);
            }

            ConsoleVerticle console = new ConsoleVerticle(
                    new ConsoleOptions()
                            .withPort(0)
                            .withNodes(List.of(
                                    "127.0.0.1:" + master.port(),
                                    "127.0.0.1:" + replica.port(),
                                    "127.0.0.1:" + sentinel.port())),
                    System.getLogger("console"));
            vertx.deployVerticle(console)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
            Set<String> asked = named(String.join("\n", lines("dashboards.txt")));
            asked.addAll(named(Files.readString(EXAMPLES.resolve("dashboard.json"))));
            asked.addAll(named(Files.readString(EXAMPLES.resolve("alerts.yml"))));
            String another = System.getProperty("vedette.dashboard", "");
            if (!another.isEmpty()) {
                asked.addAll(named(Files.readString(Path.of(another))));
            }
            Eventually.equal("metrics that the console lacks", Set.of(), () -> {
                Set<String> missing = new HashSet<>(asked);
                missing.removeAll(metrics(console.port()).metrics());
                return missing;
            });
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().get();
        }
    }

    @Test
    void isReadyWhenClientsCanUseIt() throws Exception {
        int port = Ports.reserve();
        try (Servers servers = new Servers(directory)) {
            Node server = servers.start(Maker.VEDETTE, "metrics-port " + port, "replicaof 127.0.0.1 1");
            assertUnready(port, "waits for the first synchronization");
            assertEquals(200, get(port, "/health/live").statusCode());
            try (TestClient client = server.connect()) {
                client.text("REPLICAOF", "NO", "ONE");
                assertEquals(200, get(port, "/health/ready").statusCode());
                client.text("CONFIG", "SET", "min-replicas-to-write", "1");
                assertUnready(port, "NOREPLICAS");
                client.text("CONFIG", "SET", "min-replicas-to-write", "0");
                assertEquals(200, get(port, "/health/ready").statusCode());
            }

            Node second = new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("second"), Ports.reserve());
            second.configure(List.of("metrics-port " + port));
            second.start();
            assertEquals(1, second.awaitExit());
            assertTrue(second.log().contains("Failed listening on metrics-port " + port), second.log());
        }
    }

    private void assertUnready(int port, String reason) throws IOException, InterruptedException {
        HttpResponse<String> answer = get(port, "/health/ready");
        assertEquals(503, answer.statusCode());
        assertTrue(answer.body().contains(reason), answer.body());
    }
}
