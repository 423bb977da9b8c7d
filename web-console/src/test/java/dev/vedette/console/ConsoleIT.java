package dev.vedette.console;

import static dev.vedette.console.SimulatedCluster.real;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the console on its own Vert.x instance, over HTTP and the event bus. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ConsoleIT {

    private static final long LIMIT_S = Eventually.LIMIT.toSeconds();
    private static final System.Logger LOG = System.getLogger("console");

    private final HttpClient http = HttpClient.newHttpClient();
    private Vertx vertx = Vertx.vertx();
    private ConsoleVerticle console = new ConsoleVerticle(new ConsoleOptions().withPort(0), LOG);

    private ConsoleVerticle deploy(ConsoleOptions options) throws Exception {
        ConsoleVerticle verticle = new ConsoleVerticle(options, LOG);
        vertx.deployVerticle(verticle).toCompletionStage().toCompletableFuture().get(LIMIT_S, TimeUnit.SECONDS);
        return verticle;
    }

    @BeforeEach
    void start() throws Exception {
        console = deploy(new ConsoleOptions().withPort(0));
    }

    @AfterEach
    void stop() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(LIMIT_S, TimeUnit.SECONDS);
        http.close();
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + console.port() + path);
    }

    private JsonObject state() {
        try {
            return new JsonObject(
                    http.send(HttpRequest.newBuilder(uri("/api/state")).build(), HttpResponse.BodyHandlers.ofString())
                            .body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private HttpResponse<String> post(String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri("/api/command")).POST(HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Publishes every node's status, and waits until the console lists them all. */
    private JsonObject awaitReported(SimulatedCluster cluster) {
        report(cluster);
        int all = cluster.reports(0).size();
        return Eventually.match(
                "the console knows " + all + " nodes",
                this::state,
                state -> objects(state, "nodes").size() == all);
    }

    private void report(SimulatedCluster cluster) {
        cluster.reports(System.currentTimeMillis())
                .forEach(r -> vertx.eventBus().publish(NodeStatus.ADDRESS, r));
    }

    private static List<JsonObject> objects(JsonObject from, String name) {
        List<JsonObject> objects = new ArrayList<>();
        from.getJsonArray(name).forEach(o -> objects.add((JsonObject) o));
        return objects;
    }

    /** Sends a raw request, and returns the status line and headers of the response. */
    private String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), console.port());
                OutputStream out = socket.getOutputStream();
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            out.write(request.getBytes(StandardCharsets.UTF_8));
            out.flush();
            return String.valueOf(in.readLine());
        }
    }

    @Test
    void showsWhatIsSaidOnTheBus() {
        SimulatedCluster cluster = new SimulatedCluster();
        assertEquals(
                "unknown",
                awaitReported(cluster).getJsonObject("headline").getString("level"),
                "no sentinel has replied yet");
        SimulatedSentinels.serve(vertx, () -> cluster.reports(0));
        JsonObject state = Eventually.match(
                "the deployment is healthy",
                () -> awaitReported(cluster),
                shown -> shown.getJsonObject("headline").getString("level").equals("ok"));
        assertEquals(7, objects(state, "nodes").size());
        JsonObject subReplica = objects(state, "nodes").stream()
                .filter(n -> n.getString("id").equals(real("127.0.0.1:6382")))
                .findFirst()
                .orElseThrow();
        assertEquals(real("127.0.0.1:6381"), subReplica.getString("master"));
        assertEquals("up", subReplica.getString("link"));
        assertEquals(
                "healthy.title",
                state.getJsonObject("headline")
                        .getJsonObject("messages")
                        .getJsonObject("title")
                        .getString("code"));
        assertEquals(
                "slave",
                state.getJsonObject("info")
                        .getJsonObject(real("127.0.0.1:6382"))
                        .getJsonObject("Replication")
                        .getString("role"));
    }

    @Test
    void streamsTheWholeStateAndThenItsChanges() throws Exception {
        SimulatedCluster cluster = new SimulatedCluster();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), console.port());
                OutputStream out = socket.getOutputStream();
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            out.write("GET /api/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            out.flush();
            JsonObject full = next(in, "full");
            assertEquals(0, full.getJsonArray("nodes").size());
            long version = full.getLong("version");

            report(cluster);
            vertx.eventBus()
                    .publish(
                            SentinelEvent.ADDRESS,
                            cluster.event(26379, "#", "+sdown", "master mymaster 127.0.0.1 6379"));
            boolean sawNodes = false;
            boolean sawFailover = false;
            while (!sawNodes || !sawFailover) {
                JsonObject change = next(in, "change");
                assertEquals(version, change.getLong("base"), "no change is left out for a browser that keeps up");
                version = change.getLong("version");
                sawNodes |= change.containsKey("nodes");
                sawFailover |= change.containsKey("failovers")
                        && objects(change, "failovers")
                                .get(0)
                                .getString("phase")
                                .equals("suspected");
            }
        }
    }

    private static JsonObject next(BufferedReader in, String event) throws IOException {
        while (true) {
            String line = in.readLine();
            if (line == null) {
                throw new AssertionError("stream ended");
            }
            if (line.equals("event: " + event)) {
                in.readLine();
                return new JsonObject(in.readLine().substring("data: ".length()));
            }
        }
    }

    @Test
    void saysWhyACommandCannotRun() throws Exception {
        awaitReported(new SimulatedCluster());
        String json = "application/json";

        assertEquals(
                404,
                post("{\"node\":\"x:1\",\"line\":\"PING\"}", "Content-Type", json)
                        .statusCode());
        assertEquals(
                400,
                post(real("{\"node\":\"127.0.0.1:6380\",\"line\":\"GET \\\"\"}"), "Content-Type", json)
                        .statusCode());
        assertEquals(400, post("[]", "Content-Type", json).statusCode());
        assertEquals(400, post("{", "Content-Type", json).statusCode());
        HttpResponse<String> nobody =
                post(real("{\"node\":\"127.0.0.1:6380\",\"line\":\"PING\"}"), "Content-Type", json);
        assertEquals(502, nobody.statusCode());
        assertTrue(nobody.body().contains("accepts no commands"), nobody.body());
    }

    @Test
    void withoutASessionCommandsThatNeedOneAreRefused() throws Exception {
        awaitReported(new SimulatedCluster());
        for (String line : List.of("SELECT 1", "multi", "WATCH k", "AUTH secret")) {
            HttpResponse<String> response = post(
                    JsonObject.of("node", real("127.0.0.1:6380"), "line", line).encode(),
                    "Content-Type",
                    "application/json");
            assertEquals(409, response.statusCode(), line);
        }
    }

    @Test
    void otherSitesNeitherReadNorCommand() throws Exception {
        String host = "127.0.0.1:" + console.port();
        String json = "application/json";
        String command = real("{\"node\":\"127.0.0.1:6380\",\"line\":\"PING\"}");

        assertEquals(
                403,
                post(command, "Content-Type", json, "Origin", "http://evil.example")
                        .statusCode());
        assertEquals(
                403,
                post(command, "Content-Type", json, "Origin", "https://" + host).statusCode());
        assertEquals(403, post(command, "Content-Type", json, "Origin", "null").statusCode());
        assertEquals(403, post(command, "Content-Type", "text/plain").statusCode());
        assertEquals(
                403,
                post(command, "Content-Type", json, "Sec-Fetch-Site", "cross-site")
                        .statusCode());
        assertTrue(raw("GET /api/state HTTP/1.1\r\nHost: evil.example\r\n\r\n").contains(" 403 "));
        assertTrue(raw("GET / HTTP/1.1\r\nHost: evil.example:" + console.port() + "\r\n\r\n")
                .contains(" 403 "));
        assertTrue(raw("GET /api/state HTTP/1.1\r\nHost: localhost\r\n\r\n").contains(" 200 "));
        assertTrue(raw("GET /api/state HTTP/1.1\r\nHost: [::1]:8080\r\n\r\n").contains(" 200 "));
        assertTrue(raw("GET /api/state HTTP/1.1\r\nHost: localhost\r\nSec-Fetch-Site: cross-site\r\n\r\n")
                .contains(" 403 "));
        assertTrue(
                raw("GET / HTTP/1.1\r\nHost: localhost\r\nSec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n\r\n")
                        .contains(" 200 "),
                "a link from elsewhere may lead to the page");
    }

    @Test
    void servesThePageItsLibrariesAndItsHealth() throws Exception {
        HttpResponse<String> page =
                http.send(HttpRequest.newBuilder(uri("/")).build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(200, page.statusCode());
        assertTrue(
                page.headers().firstValue("Content-Security-Policy").orElse("").contains("script-src 'self'"));
        assertTrue(page.body().contains("app.js"));
        HttpResponse<String> library = http.send(
                HttpRequest.newBuilder(uri("/lib/preact/dist/preact.mjs")).build(),
                HttpResponse.BodyHandlers.ofString());
        assertEquals(200, library.statusCode());
        assertTrue(library.headers().firstValue("Content-Type").orElse("").contains("javascript"));
        for (String outside : List.of(
                "/../dev/vedette/console/Logins.class",
                "/%2e%2e/dev/vedette/console/Logins.class",
                "/..%2fdev/vedette/console/Logins.class",
                "/lib/")) {
            assertEquals(
                    "HTTP/1.1 404 Not Found", raw("GET " + outside + " HTTP/1.1\r\nHost: localhost\r\n\r\n"), outside);
        }
        HttpResponse<String> health =
                http.send(HttpRequest.newBuilder(uri("/health")).build(), HttpResponse.BodyHandlers.ofString());
        assertEquals("UP", new JsonObject(health.body()).getString("status"));
        HttpResponse<String> none =
                http.send(HttpRequest.newBuilder(uri("/api/none")).build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(404, none.statusCode());
    }

    @Test
    void aMalformedQueryIsTheCallersMistake() throws IOException {
        assertEquals(
                "HTTP/1.1 400 Bad Request", raw("GET /api/history?seconds=%zz HTTP/1.1\r\nHost: localhost\r\n\r\n"));
    }

    @Test
    void aReadOnlyConsoleHasNoShell() throws Exception {
        console = deploy(new ConsoleOptions().withPort(0).withReadOnly(true));

        HttpResponse<String> response =
                post(real("{\"node\":\"127.0.0.1:6380\",\"line\":\"PING\"}"), "Content-Type", "application/json");
        assertEquals(403, response.statusCode());
        assertTrue(state().getBoolean("readOnly"));
    }

    @Test
    void aReportedAddressGetsThePasswordOnlyIfItsHostIsTrusted() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        int announced = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(bytes -> {
                    received.add(bytes.toString());
                    socket.write("-NOAUTH Authentication required.\r\n");
                }))
                .listen(0, "127.0.0.2")
                .await()
                .actualPort();
        String info = "# Replication\r\nrole:master\r\nconnected_slaves:1\r\nslave0:ip=127.0.0.2,port=" + announced
                + ",state=online,offset=0,lag=0\r\n";
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(bytes -> socket.write(
                        bytes.toString().contains("INFO") ? "$" + info.length() + "\r\n" + info + "\r\n" : "+OK\r\n")))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        ConsoleOptions options = new ConsoleOptions()
                .withPort(0)
                .withPollMillis(100)
                .withSentinels(List.of("127.0.0.1:" + port))
                .withNodeLogin("", "hunter2");
        console = deploy(options);

        Eventually.match(
                "it is polled", received::toString, bytes -> bytes.indexOf("INFO") < bytes.lastIndexOf("INFO"));
        assertFalse(received.toString().contains("hunter2"), received.toString());

        vertx.deployVerticle(
                        new ConsoleVerticle(options, ConsoleTls.NONE, 0, List.of("127.0.0.0/30"), Map.of(), null, LOG))
                .await();
        Eventually.match("it gets the password", received::toString, bytes -> bytes.contains("hunter2"));
    }

    @Test
    void pollsNodesThatAreNoMembers() throws Exception {
        String info = "# Server\r\nredis_version:7.0.15\r\nredis_mode:standalone\r\n# Replication\r\nrole:master\r\n"
                + "master_repl_offset:7\r\n";
        AtomicInteger asked = new AtomicInteger();
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(bytes -> {
                    asked.incrementAndGet();
                    socket.write(
                            bytes.toString(StandardCharsets.UTF_8).contains("INFO")
                                    ? "$" + info.length() + "\r\n" + info + "\r\n"
                                    : "+PONG\r\n");
                }))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(LIMIT_S, TimeUnit.SECONDS)
                .actualPort();
        String node = "127.0.0.1:" + port;
        console = deploy(new ConsoleOptions().withPort(0).withPollMillis(100).withNodes(List.of(node, "127.0.0.1:1")));

        Eventually.holds("both were polled", () -> {
            List<JsonObject> nodes = objects(state(), "nodes");
            assertEquals(
                    List.of("127.0.0.1:1", node),
                    nodes.stream().map(n -> n.getString("id")).toList());
            assertTrue(nodes.get(0).getBoolean("silent"));
            assertFalse(nodes.get(0).getString("problem").isEmpty());
            assertEquals("master", nodes.get(1).getString("role"));
            assertEquals(7, nodes.get(1).getLong("offset"));
        });
        int before = asked.get();
        Eventually.match("it is asked again and again", asked::get, times -> times > before + 2);
        HttpResponse<String> response =
                post("{\"node\":\"" + node + "\",\"line\":\"PING\"}", "Content-Type", "application/json");
        assertEquals("PONG", new JsonObject(response.body()).getString("text"));
    }

    @Test
    void pollsAServerInQuorumModeEverySecondDespiteALongerInterval() throws Exception {
        AtomicInteger polls = new AtomicInteger();
        NetServer node = vertx.createNetServer()
                .connectHandler(socket ->
                        socket.handler(bytes -> commands(bytes).forEach(command -> {
                            polls.addAndGet(command.contains("everything") ? 1 : 0);
                            socket.write(bulk("role:master\r\nquorum_status:ok\r\n"));
                        })))
                .listen(0, "127.0.0.1")
                .await(LIMIT_S, TimeUnit.SECONDS);
        long startedNanos = System.nanoTime();
        console = deploy(new ConsoleOptions()
                .withPort(0)
                .withPollMillis(60_000)
                .withNodes(List.of("127.0.0.1:" + node.actualPort())));

        Eventually.match("the second poll", polls::get, count -> count >= 2);
        assertTrue(System.nanoTime() - startedNanos < TimeUnit.SECONDS.toNanos(30));
    }

    @Test
    void noticesAClosedConnectionBeforeTheNextPoll() throws Exception {
        NetServer node = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(bytes -> socket.write(bulk("role:master\r\n"))))
                .listen(0, "127.0.0.1")
                .await(LIMIT_S, TimeUnit.SECONDS);
        console = deploy(new ConsoleOptions()
                .withPort(0)
                .withPollMillis(60_000)
                .withSilentAfterMillis(600_000)
                .withNodes(List.of("127.0.0.1:" + node.actualPort())));
        Callable<String> level = () -> state().getJsonObject("headline").getString("level");
        Eventually.holds("the first poll", () -> assertEquals("ok", level.call()));

        long closedNanos = System.nanoTime();
        node.close();

        Eventually.holds("the failed poll", () -> assertEquals("unknown", level.call()));
        assertTrue(System.nanoTime() - closedNanos < TimeUnit.SECONDS.toNanos(30));
    }

    /**
     * Starts a fake node that requires this login. The keys of {@code answers} are the last arguments of the commands.
     */
    private int guarded(List<String> login, Map<String, String> answers) throws Exception {
        String auth = RespEncoder.command(ByteText.bytes(login)).toString(StandardCharsets.UTF_8);
        return vertx.createNetServer()
                .connectHandler(socket -> {
                    AtomicBoolean in = new AtomicBoolean();
                    socket.handler(bytes -> commands(bytes).forEach(command -> {
                        if (command.contains("AUTH")) {
                            in.set(command.equals(auth));
                            socket.write(in.get() ? "+OK\r\n" : "-WRONGPASS invalid username-password pair\r\n");
                            return;
                        }
                        String answer = answers.entrySet().stream()
                                .filter(known -> command.contains("\r\n" + known.getKey() + "\r\n"))
                                .map(Map.Entry::getValue)
                                .findFirst()
                                .orElse("-ERR unknown\r\n");
                        socket.write(in.get() ? answer : "-NOAUTH Authentication required.\r\n");
                    }));
                })
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(LIMIT_S, TimeUnit.SECONDS)
                .actualPort();
    }

    private static Stream<String> commands(Buffer pipelined) {
        return Stream.of(pipelined.toString(StandardCharsets.UTF_8).split("(?=\\*\\d+\r\n)"));
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private static String fields(String... words) {
        return "*" + words.length + "\r\n"
                + Stream.of(words).map(ConsoleIT::bulk).collect(Collectors.joining());
    }

    @Test
    void findsTheFamilyFromOneSentinelWithALoginForEach() throws Exception {
        int master = guarded(List.of("AUTH", "secret"), Map.of("INFO", bulk("# Replication\r\nrole:master\r\n")));
        String port = Integer.toString(master);
        int sentinel = guarded(
                List.of("AUTH", "watcher", "eye"),
                Map.of(
                        "INFO",
                        bulk(
                                "# Server\r\nredis_mode:sentinel\r\n# Sentinel\r\nmaster0:name=m,status=ok,address=127.0.0.1:"
                                        + port + ",slaves=0,sentinels=2\r\n"),
                        "MASTER",
                        fields("ip", "127.0.0.1", "port", port, "config-epoch", "7"),
                        "REPLICAS",
                        "*0\r\n",
                        "SENTINELS",
                        "*1\r\n" + fields("ip", "127.0.0.1", "port", "1", "flags", "s_down,sentinel"),
                        "CKQUORUM",
                        "-NOQUORUM 1 usable Sentinels.\r\n"));
        console = deploy(new ConsoleOptions()
                .withPort(0)
                .withPollMillis(100)
                .withSentinels(List.of("127.0.0.1:" + sentinel))
                .withLogins(new Logins(new Logins.Login("", "secret"), new Logins.Login("watcher", "eye"), Map.of())));

        Eventually.holds("all are found", () -> {
            JsonObject state = state();
            assertEquals(
                    Map.of(
                            "127.0.0.1:" + master,
                            "master",
                            "127.0.0.1:" + sentinel,
                            "sentinel",
                            "127.0.0.1:1",
                            "sentinel"),
                    objects(state, "nodes").stream()
                            .collect(Collectors.toMap(n -> n.getString("id"), n -> n.getString("role"))));
            JsonObject headline = state.getJsonObject("headline");
            assertEquals("Node unreachable", headline.getString("title"));
            assertEquals("no-quorum", objects(headline, "others").getFirst().getString("code"));
        });
    }

    @Test
    void findsTheEndOfAChainThatNoSentinelLists() throws Exception {
        List<String> login = List.of("AUTH", "secret");
        int last = guarded(login, Map.of("INFO", bulk("role:slave\r\nrun_id:last\r\n")));
        String leadsTo = "connected_slaves:1\r\nslave0:ip=127.0.0.1,state=online,port=";
        int middle = guarded(login, Map.of("INFO", bulk("role:slave\r\n" + leadsTo + last)));
        int master = guarded(login, Map.of("INFO", bulk("role:master\r\n" + leadsTo + middle)));
        int sentinel = guarded(login, Map.of("INFO", bulk("redis_mode:sentinel\r\n")));
        console = deploy(new ConsoleOptions()
                .withPort(0)
                .withNodeLogin("", "secret")
                .withNodes(List.of("127.0.0.1:" + master))
                .withSentinels(List.of("127.0.0.1:" + sentinel)));

        Eventually.match(
                "the last one is asked",
                () -> objects(state(), "nodes"),
                nodes -> nodes.stream().anyMatch(node -> node.getString("runId").equals("last")));
    }

    @Test
    void asksBeforeHarmWhenItIsToldTo() throws Exception {
        awaitReported(new SimulatedCluster());
        JsonObject request = new JsonObject()
                .put("node", real("127.0.0.1:6379"))
                .put("line", "FLUSHALL")
                .put("ask", true);

        String question = new JsonObject(post(request.encode(), "Content-Type", "application/json")
                        .body())
                .getString("question");
        assertEquals(
                real("127.0.0.1:6379 (master): Delete every key of every database, on its replicas too?"), question);
        assertEquals(
                502,
                post(request.put("agreed", question).encode(), "Content-Type", "application/json")
                        .statusCode(),
                "it goes to the node, which is none");
        assertEquals(
                502,
                post(real("{\"node\":\"127.0.0.1:6379\",\"line\":\"FLUSHALL\"}"), "Content-Type", "application/json")
                        .statusCode(),
                "programs are not asked");
    }
}
