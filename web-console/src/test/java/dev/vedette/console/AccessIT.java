package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.api.Role;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Ports;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.hashing.HashingStrategy;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests authorization over HTTP. There is a user for each role, named after it. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class AccessIT {

    private static final String PASSWORD = "correct horse";
    private static final String NODE = "127.0.0.1:" + Ports.reserve();

    private static final String COMMAND_TABLE =
            "*2\r\n*4\r\n+set\r\n:-3\r\n*1\r\n+write\r\n:1\r\n" + "*4\r\n+del\r\n:-2\r\n*1\r\n+write\r\n:1\r\n";

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final CookieManager cookies = new CookieManager();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(cookies)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private int port;

    @AfterEach
    void close() {
        vertx.close().await();
        http.shutdownNow();
    }

    /** With one iteration, to keep the tests fast. */
    private Path users() throws IOException {
        String hash = HashingStrategy.load().hash("pbkdf2", Map.of("it", "1"), "s".repeat(24), PASSWORD);
        return Files.write(
                directory.resolve("users"),
                Stream.of(Role.values())
                        .map(role -> role.label() + " " + role.label() + " " + hash)
                        .toList());
    }

    private ConsoleOptions withUsers() throws IOException {
        return new ConsoleOptions().withAccess(new AccessOptions(users(), null, null, false));
    }

    private void deploy(ConsoleOptions options) {
        ConsoleVerticle console = new ConsoleVerticle(
                options.withPort(0)
                        .withHistoryFile(directory.resolve("failovers.json").toString()),
                System.getLogger("console"));
        vertx.deployVerticle(console).await();
        port = console.port();
    }

    private void start(ConsoleOptions options) {
        deploy(options);
        vertx.eventBus().<NodeCommand>consumer(new NodeAddresses(NODE).command(), message -> {
            List<String> command = message.body().arguments();
            if (command.getFirst().equals("COMMAND")) {
                message.reply(Buffer.buffer(COMMAND_TABLE));
                return;
            }
            ran.add(command.getFirst());
            message.reply(Buffer.buffer("+OK\r\n"));
        });
        vertx.eventBus().publish(NodeStatus.ADDRESS, new NodeStatus(NODE, NodeStatus.SERVER, 0, "role:master"));
        Eventually.holds(
                "the node is known",
                () -> assertTrue(send(as("viewer", "/metrics")).body().contains(NODE)));
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private HttpRequest.Builder as(String user, String path) {
        return to(path).header(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private int status(HttpRequest.Builder request) throws Exception {
        return send(request).statusCode();
    }

    private int post(HttpRequest.Builder request, JsonObject body) throws Exception {
        return status(request.header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.encode())));
    }

    private int run(String user, String line) throws Exception {
        return post(as(user, "/api/command"), JsonObject.of("node", NODE, "line", line));
    }

    private int logIn(String name, String password) throws Exception {
        return post(to("/api/login"), JsonObject.of("name", name, "password", password));
    }

    private String role() throws Exception {
        return new JsonObject(send(to("/api/session")).body()).getString("role");
    }

    @Test
    void anyAddressButLoopbackNeedsALogin() {
        Stream.of("0.0.0.0", "::", "192.0.2.1", "127.example.org")
                .forEach(host -> assertTrue(new ConsoleOptions().withHost(host).needsLogin(), host));
        Stream.of("localhost", "127.0.0.2", "::1")
                .forEach(host -> assertFalse(new ConsoleOptions().withHost(host).needsLogin(), host));
    }

    @Test
    void theFirstAdministratorsPasswordIsInAPrivateFile() throws Exception {
        deploy(new ConsoleOptions().withAccess(new AccessOptions(directory.resolve("new-users"), null, null, false)));
        Path file = directory.resolve("console-admin-password");
        assertEquals(200, logIn("admin", Files.readString(file).strip()));
        assertEquals("administrator", role());
        assertTrue(OS.WINDOWS.isCurrentOs()
                || !Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ));
    }

    /** A proxy's request is treated like that of another account. */
    private int runAsStranger(HttpRequest.Builder request) throws Exception {
        return post(request.header("Via", "proxy"), JsonObject.of("node", NODE, "line", "GET k"));
    }

    @Test
    void aConsoleLendsItsPasswordOnlyToItsOwnAccount() throws Exception {
        start(new ConsoleOptions());
        assertEquals(200, runAsStranger(to("/api/command")));

        start(new ConsoleOptions().withNodeLogin("", PASSWORD));
        assertEquals(200, status(to("/api/state").header("Via", "proxy")));
        assertEquals(200, status(to("/metrics").header("Via", "proxy")));
        assertEquals(403, runAsStranger(to("/api/command")));
        assertEquals(403, status(to("/api/audit").header("Via", "proxy")));
        assertEquals(OS.LINUX.isCurrentOs() ? "administrator" : "viewer", role());
        assertEquals(200, runAsStranger(as("default", "/api/command")));
        assertEquals(401, logIn("", "wrong"));
        assertEquals(200, logIn("", PASSWORD));
        assertEquals(200, runAsStranger(to("/api/command")));
    }

    @Test
    void onePasswordDoesNotUnlockServersThatHaveAnother() throws Exception {
        Logins.Login none = new Logins.Login("", "");
        Logins.Login known = new Logins.Login("", ByteText.encode(PASSWORD));
        Logins.Login other = new Logins.Login("", "other");
        Map<Logins, Integer> statuses = Map.of(
                new Logins(known, other, Map.of()), 200,
                new Logins(none, known, Map.of()), 200,
                new Logins(none, none, Map.of(NODE, known)), 200,
                new Logins(other, known, Map.of()), 401,
                new Logins(known, none, Map.of(NODE, other)), 401);
        for (Map.Entry<Logins, Integer> expected : statuses.entrySet()) {
            start(new ConsoleOptions().withLogins(expected.getKey()));
            assertEquals(403, runAsStranger(to("/api/command")));
            assertEquals(expected.getValue(), runAsStranger(as("default", "/api/command")), expected.toString());
        }
    }

    @Test
    void withoutALoginOnlyThePageAndTheProbesAnswer() throws Exception {
        start(withUsers());
        for (String path : List.of(
                "state", "state/", "../api/state", "headline", "events", "history", "alerts", "audit", "users")) {
            assertEquals(401, status(to("/api/" + path)), path);
        }
        assertEquals(401, post(to("/api/command"), JsonObject.of("node", NODE, "line", "PING")));
        assertEquals(401, status(to("/api/state").header("Authorization", "Basic !")));
        assertEquals(400, post(to("/api/login"), JsonObject.of("name", 1)));
        for (String path : List.of("/metrics", "/metrics/", "//metrics", "/%6detrics")) {
            assertEquals(401, status(to(path)), path);
        }
        for (String path : List.of("/", "/health", "/health/live", "/health/ready")) {
            assertEquals(200, status(to(path)), path);
        }
    }

    @Test
    void metricsCanBeProtectedAndViewingOpened() throws Exception {
        start(new ConsoleOptions().withAccess(new AccessOptions(users(), null, null, true)));
        for (String path : List.of("/metrics", "/metrics/", "//metrics", "/%6detrics")) {
            assertEquals(401, status(to(path)), path);
        }
        assertEquals(200, status(to("/health/ready")));

        start(new ConsoleOptions().withAccess(new AccessOptions(users(), null, Role.VIEWER, false)));
        assertEquals(200, status(to("/api/state")));
        assertEquals(200, status(to("/metrics")));
        assertEquals(403, post(to("/api/command"), JsonObject.of("node", NODE, "line", "PING")));
    }

    @Test
    void rolesLimitTheShellAndTheAuditLogOutlivesTheConsole() throws Exception {
        start(withUsers());
        assertEquals(403, run("viewer", "GET k"));
        assertEquals(200, run("operator", "SET k " + "v".repeat(100_000)));
        assertEquals(403, run("operator", "FLUSHALL"));
        assertEquals(200, run("administrator", "CONFIG SET requirepass hunter2"));
        assertEquals(403, status(as("operator", "/api/audit")));
        assertEquals(
                403, post(as("operator", "/api/users"), JsonObject.of("name", "operator", "role", "administrator")));

        start(withUsers().withReadOnly(true));
        assertEquals(403, run("administrator", "PING"));
        assertEquals(List.of("SET", "CONFIG"), ran);
        assertEquals(
                List.of("administrator CONFIG SET requirepass (redacted) sent", "operator FLUSHALL refused"),
                new JsonObject(send(as("administrator", "/api/audit")).body())
                        .getJsonArray("entries").stream()
                                .limit(2)
                                .map(JsonObject.class::cast)
                                .map(entry -> entry.getString("user") + " " + entry.getString("action") + " "
                                        + entry.getString("outcome"))
                                .toList());
    }

    @Test
    void whatCannotBeRecordedIsNotRun() throws Exception {
        Path obstacle = Files.createDirectory(directory.resolve("console-audit.log"));
        start(withUsers());
        assertEquals(200, logIn("operator", PASSWORD));
        assertEquals(503, run("operator", "DEL k"));
        assertEquals(List.of(), ran);
        Files.delete(obstacle);
        assertEquals(200, run("operator", "DEL k"));
    }

    @Test
    void aSessionFollowsTheUsersFileAndTakesItsStreamAlong() throws Exception {
        start(withUsers());
        assertEquals(200, logIn("operator", PASSWORD));
        assertEquals(200, post(as("administrator", "/api/users"), JsonObject.of("name", "operator", "role", "viewer")));
        assertEquals("viewer", role());
        try (InputStream events = http.send(to("/api/events").build(), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            Path file = directory.resolve("users");
            Files.write(
                    file,
                    Files.readAllLines(file).stream()
                            .filter(line -> !line.startsWith("operator"))
                            .toList());
            assertTrue(new String(events.readAllBytes(), StandardCharsets.UTF_8).contains("event: full"));
        }
        assertEquals("", role());
    }

    @Test
    void logoutAndANewPasswordEndSessions() throws Exception {
        start(withUsers());
        assertEquals(200, logIn("viewer", PASSWORD));
        assertTrue(cookies.getCookieStore().getCookies().getFirst().isHttpOnly());
        String elsewhere = takeCookie();
        assertEquals(200, status(to("/api/state").header("Cookie", elsewhere)));
        assertEquals(200, logIn("viewer", PASSWORD));
        assertEquals(401, post(to("/api/password"), JsonObject.of("old", "wrong", "password", "another one")));
        assertEquals(400, post(to("/api/password"), JsonObject.of("old", PASSWORD, "password", "short")));
        assertEquals(200, post(to("/api/password"), JsonObject.of("old", PASSWORD, "password", "another one")));
        assertEquals("viewer", role());
        String here = takeCookie();
        assertEquals(401, status(to("/api/state").header("Cookie", elsewhere)));
        assertEquals(401, status(as("viewer", "/api/state")));
        assertEquals(200, post(to("/api/logout").header("Cookie", here), JsonObject.of()));
        assertEquals(401, status(to("/api/state").header("Cookie", here)));
    }

    private String takeCookie() {
        var cookie = cookies.getCookieStore().getCookies().getFirst();
        cookies.getCookieStore().removeAll();
        return cookie.getName() + "=" + cookie.getValue();
    }

    @Test
    void wrongPasswordsAreRecordedAndThrottled() throws Exception {
        start(withUsers());
        assertEquals(401, logIn("hunter2", "hunter2"));
        Eventually.equal("the status", 429, () -> logIn("viewer", "hunter2"));
        String record = Eventually.match(
                "it is recorded",
                () -> Files.readString(directory.resolve("console-audit.log")),
                text -> text.contains("viewer"));
        assertFalse(record.contains("hunter2"), record);
    }
}
