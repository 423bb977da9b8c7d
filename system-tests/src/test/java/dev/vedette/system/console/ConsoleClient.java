package dev.vedette.system.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.ConsoleVerticle;
import dev.vedette.console.settings.ConsoleCertificates;
import dev.vedette.console.status.Reading;
import dev.vedette.console.status.StatusReport;
import dev.vedette.health.Assessment;
import dev.vedette.net.TrustedHosts;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A console in this process, and a client of its HTTP API. Bodies are given as alternating names and values. */
final class ConsoleClient implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ConsoleVerticle console;
    private String login = "";

    private ConsoleClient(ConsoleOptions options) {
        console = new ConsoleVerticle(options.withPort(0), System.getLogger("console"));
        vertx.deployVerticle(console).await();
    }

    /** Returns once all nodes have reported. */
    static ConsoleClient start(ConsoleOptions options) {
        ConsoleClient client = new ConsoleClient(options.withPollMillis(100).withSilentAfterMillis(30_000));
        Eventually.match(
                "all nodes have reported",
                () -> rows(client.get("state"), "nodes"),
                nodes -> nodes.stream().allMatch(node -> node.getLong("seen") > 0));
        return client;
    }

    static ConsoleClient withDefaultTiming(ConsoleOptions options) {
        return new ConsoleClient(options);
    }

    static String id(Node node) {
        return "127.0.0.1:" + node.port();
    }

    static List<JsonObject> rows(JsonObject answer, String name) {
        return answer.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
    }

    static List<String> column(JsonObject answer, String name, String field) {
        return rows(answer, name).stream().map(row -> row.getString(field)).toList();
    }

    /** Later POST requests come from this user. */
    void logIn(String user, String password) {
        login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    String url() {
        return "http://127.0.0.1:" + console.port() + "/";
    }

    JsonObject get(String path) throws Exception {
        return new JsonObject(fetch("api/" + path).body());
    }

    HttpResponse<String> fetch(String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(url() + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Assesses a deployment without passwords as {@code vedette status} does, independently of the console's state. */
    Assessment status(List<String> addresses) {
        return Future.<StatusReport>future(report -> vertx.runOnContext(_ -> Reading.take(
                                vertx,
                                new ConsoleOptions(),
                                new ConsoleCertificates(null, null),
                                new TrustedHosts(List.of()),
                                addresses)
                        .onComplete(report)))
                .await()
                .assessment();
    }

    /** Returns as soon as the head of the response is there. */
    HttpResponse<Stream<String>> open(String path, Node node, Object... fields) throws Exception {
        return open(path, id(node), fields);
    }

    private HttpResponse<Stream<String>> open(String path, String node, Object... fields) throws Exception {
        JsonObject body = JsonObject.of("node", node);
        for (int i = 0; i < fields.length; i += 2) {
            body.put((String) fields[i], fields[i + 1]);
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url() + "api/" + path));
        if (!login.isEmpty()) {
            request.header("Authorization", "Basic " + login);
        }
        return http.send(
                request.header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body.encode()))
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
    }

    JsonObject expect(int status, String path, Node node, Object... fields) throws Exception {
        return expect(status, path, id(node), fields);
    }

    JsonObject expect(int status, String path, String node, Object... fields) throws Exception {
        HttpResponse<Stream<String>> response = open(path, node, fields);
        String body = response.body().collect(Collectors.joining());
        assertEquals(status, response.statusCode(), path + ": " + body);
        return new JsonObject(body);
    }

    /** Edits the key {@code k} as the page does, by returning the row that was read. */
    JsonObject edit(int status, String node, String action, String type, JsonObject row, String value)
            throws Exception {
        JsonObject body = row.copy().mergeIn(JsonObject.of("key", "k", "action", action, "type", type, "value", value));
        return expect(
                status,
                "keys/edit",
                node,
                body.stream()
                        .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                        .toArray());
    }

    JsonObject post(String path, Node node, Object... fields) throws Exception {
        return expect(200, path, node, fields);
    }

    @Override
    public void close() {
        http.shutdownNow();
        vertx.close().await();
    }
}
