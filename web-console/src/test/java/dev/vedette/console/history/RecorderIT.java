package dev.vedette.console.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.console.ConsoleOptions;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.health.view.NodeView;
import dev.vedette.health.view.SeenEvent;
import dev.vedette.testkit.Certificates;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.RecordingLog;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History and alerts on a virtual clock, with real files and a real receiver. */
class RecorderIT {

    private static final String FAILED_SAVE = "rdb_last_bgsave_status:err";
    private static final long DAY_SECONDS = 86_400;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private DeploymentState state = new DeploymentState(3500, 0, host -> true);
    private long nowMillis = Duration.ofDays(100).toMillis();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private Recorder start(String... webhooks) {
        ConsoleOptions options = new ConsoleOptions()
                .withHistoryFile(directory.resolve("failovers.json").toString())
                .withWebhooks(List.of(webhooks));
        Recorder recorder = new Recorder(vertx, options, nowMillis, System.getLogger("console"));
        state.restoreEvents(recorder.restore().await());
        return recorder;
    }

    /** Advances the clock while a master reports these fields, or is unresponsive if they are null. */
    private void pass(Recorder recorder, int seconds, @Nullable String fields) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1000;
            if (fields != null) {
                state.reported(
                        new NodeStatus("<b>:1", NodeStatus.SERVER, 0, "role:master\r\n" + fields),
                        NodeView.Via.POLL,
                        nowMillis);
            }
            state.tick(nowMillis);
            Future.<Void>future(done -> loop.runOnContext(
                            now -> recorder.record(state.view(nowMillis)).onComplete(done)))
                    .await();
        }
    }

    private static List<String> alerts(Recorder recorder) {
        return recorder.alertsAfter(0).stream()
                .map(JsonObject.class::cast)
                .map(alert -> alert.getString("kind") + " " + alert.getString("code"))
                .toList();
    }

    private static List<Long> memory(Recorder recorder) {
        return recorder.history(DAY_SECONDS, 0).getJsonArray("rows").stream()
                .map(row -> ((JsonObject) row)
                        .getJsonObject("nodes")
                        .getJsonArray("<b>:1")
                        .getLong(1))
                .toList();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("console-history"))) {
            return files.toList();
        }
    }

    @Test
    void aDayOfPeaksSurvivesARestartAndOlderFilesGo() throws IOException {
        Recorder first = start();
        for (int hour = 1; hour <= 72; hour++) {
            nowMillis += 3595_000;
            pass(first, 1, "used_memory:" + hour);
            pass(first, 4, "used_memory:0");
        }
        Recorder second = start();
        pass(second, 1, "used_memory:0");

        assertEquals(
                LongStream.rangeClosed(49, 72).boxed().toList(),
                memory(second).stream().filter(peak -> peak > 0).toList());
        assertTrue(files().size() <= 15, files().toString());
    }

    @Test
    void aTornLineCostsOnlyItself() throws IOException {
        pass(start(), 5, FAILED_SAVE);
        for (Path file : files()) {
            Files.writeString(file, "{\"at\":1}\n[]\n{\"at\":86", StandardOpenOption.APPEND);
        }
        pass(start(), 8, "used_memory:7");

        Recorder third = start();
        assertEquals(List.of("raised save-failed", "resolved save-failed"), alerts(third));
        assertEquals(List.of(7L), memory(third));
    }

    @Test
    void eventsSurviveTwoRestartsWithoutDuplicates() {
        for (int run = 1; run <= 3; run++) {
            state = new DeploymentState(3500, nowMillis, host -> true);
            Recorder recorder = start();
            state.recordEvent(new SentinelEvent("s:1", "a", 0, "#", "+new-epoch", "" + run), nowMillis);
            pass(recorder, 2, "");
        }
        List<SeenEvent> events = state.view(nowMillis).events();
        assertEquals(
                List.of("1", "2", "3"), events.stream().map(SeenEvent::text).toList());
        assertEquals("sentinel.+new-epoch", events.getFirst().meaning().code());
    }

    @Test
    void chartRowsFromOlderVersionsAreRestored() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("console-history")).resolve("figures-1440m-0.jsonl"),
                "{\"at\":" + nowMillis + ",\"nodes\":{\"<b>:1\":[1,42,-1,1,1,1]}}\n");
        assertEquals(List.of(42L), memory(start()));
    }

    @Test
    void anUndeliveredAlertSurvivesARestart() throws IOException {
        List<String> kinds = new CopyOnWriteArrayList<>();
        HttpServer receiver = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    kinds.add(body.toJsonObject().getString("kind"));
                    request.response()
                            .setStatusCode(kinds.size() == 2 ? 503 : 200)
                            .putHeader("Retry-After", "3600")
                            .end();
                }))
                .listen(0, "127.0.0.1")
                .await();
        String url = "http://127.0.0.1:" + receiver.actualPort() + "/hunter2";
        Recorder first = start(url);
        pass(first, 4, FAILED_SAVE);
        pass(first, 8, "");
        Eventually.equal("the requests", List.of("raised", "resolved"), () -> List.copyOf(kinds));
        pass(first, 2, "");

        start(url);

        Eventually.equal("the requests", List.of("raised", "resolved", "resolved"), () -> List.copyOf(kinds));
        for (Path file : files()) {
            assertFalse(Files.readString(file).contains("hunter2"), file.toString());
        }
    }

    @Test
    void aWebhookWaitsForRetryAfter() {
        List<Long> nanos = new CopyOnWriteArrayList<>();
        HttpServer receiver = vertx.createHttpServer()
                .requestHandler(request -> {
                    nanos.add(System.nanoTime());
                    request.response()
                            .setStatusCode(nanos.size() == 1 ? 429 : 200)
                            .putHeader("Retry-After", "2")
                            .end();
                })
                .listen(0, "127.0.0.1")
                .await();
        pass(start("http://127.0.0.1:" + receiver.actualPort()), 4, FAILED_SAVE);
        Eventually.equal("the number of requests", 2, nanos::size);
        assertTrue(nanos.get(1) - nanos.get(0) >= Duration.ofSeconds(2).toNanos());
    }

    @Test
    void withoutADiskTheHistoryIsKeptInMemory() throws IOException {
        Files.createFile(directory.resolve("console-history"));
        Recorder recorder = start();
        pass(recorder, 5, FAILED_SAVE);
        assertEquals(List.of("raised save-failed"), alerts(recorder));
    }

    @Test
    void aTroubleIsRaisedOnceThroughFlickerRestartAndSilence() {
        Recorder first = start();
        pass(first, 1, FAILED_SAVE);
        pass(first, 9, "");
        assertEquals(List.of(), alerts(first));
        pass(first, 4, FAILED_SAVE);
        pass(first, 2, "");
        pass(first, 4, FAILED_SAVE);
        Recorder second = start();
        pass(second, 9, FAILED_SAVE);
        pass(second, 20, null);
        assertEquals(List.of("raised save-failed", "raised master-silent"), alerts(second));
        pass(second, 6, "");
        assertEquals(
                List.of("resolved save-failed", "resolved master-silent"),
                alerts(second).subList(2, 4));
    }

    @Test
    void aRestartKnowsItsGapAndTheNodesThatWereUnreachable() {
        Recorder first = start();
        pass(first, 3, "");
        pass(first, 10, null);
        long stoppedMillis = nowMillis;
        nowMillis += 60_000;
        state = new DeploymentState(3500, nowMillis, host -> true);

        Recorder second = start();
        assertTrue(second.restoredMillis() > stoppedMillis - 15_000 && second.restoredMillis() <= stoppedMillis);
        second.unreachable().forEach(state::remember);
        pass(second, 30, null);
        assertEquals(
                List.of(),
                alerts(second).stream()
                        .filter(alert -> alert.startsWith("resolved"))
                        .toList());

        pass(second, 6, "");
        assertTrue(alerts(second).contains("resolved master-silent"));
    }

    @Test
    void aWebhookGetsAlertsInOrderOnceItWorksAgain() {
        List<JsonObject> taken = new CopyOnWriteArrayList<>();
        AtomicInteger calls = new AtomicInteger();
        HttpServer receiver = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    switch (calls.incrementAndGet()) {
                        case 1 -> request.connection().close();
                        case 2 -> request.response().setStatusCode(503).end();
                        default -> {
                            taken.add(body.toJsonObject().put("uri", request.uri()));
                            request.response().end();
                        }
                    }
                }))
                .listen(0, "127.0.0.1")
                .await();
        Recorder recorder = start("http://127.0.0.1:" + receiver.actualPort() + "/hook?token=t");
        pass(recorder, 4, FAILED_SAVE);
        pass(recorder, 6, "");

        Eventually.equal(
                "the alerts",
                List.of("raised", "resolved"),
                () -> taken.stream()
                        .map(alert -> alert.getString("kind"))
                        .distinct()
                        .toList());
        assertEquals("/hook?token=t", taken.getFirst().getString("uri"));
        assertTrue(taken.getFirst().getString("text").contains("Saving failed on &lt;b&gt;:1"), taken.toString());
    }

    @Test
    void aWebhookBehindAPrivateCaNeedsThatCa() throws Exception {
        Certificates certificates = Certificates.in(directory.resolve("ca")).issue("receiver");
        List<String> paths = new CopyOnWriteArrayList<>();
        int port = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(
                                        certificates.certificate("receiver").toString())
                                .setKeyPath(certificates.key("receiver").toString())))
                .requestHandler(request -> {
                    paths.add(request.path());
                    request.response().end();
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        RecordingLog log = new RecordingLog();
        ConsoleOptions untrusting = new ConsoleOptions().withWebhooks(List.of("https://127.0.0.1:" + port + "/secret"));
        pass(new Recorder(vertx, untrusting, nowMillis, log), 4, FAILED_SAVE);
        String warning = Eventually.match("a warning", log::drain, text -> !text.isEmpty());
        assertTrue(warning.contains("--outbound-cacert") && !warning.contains("/secret"), warning);

        ConsoleOptions trusting = new ConsoleOptions()
                .withWebhooks(List.of("https://127.0.0.1:" + port + "/trusted"))
                .withOutboundCaFiles(List.of(certificates.authority()));
        pass(new Recorder(vertx, trusting, nowMillis, log), 4, FAILED_SAVE);
        Eventually.equal("the requests", List.of("/trusted"), () -> paths);

        Path rotated = Certificates.in(directory.resolve("former-ca")).authority();
        RecordingLog rotatingLog = new RecordingLog();
        ConsoleOptions rotating = new ConsoleOptions()
                .withWebhooks(List.of("https://localhost:" + port + "/rotated"))
                .withOutboundCaFiles(List.of(rotated));
        pass(new Recorder(vertx, rotating, nowMillis, rotatingLog), 4, FAILED_SAVE);
        rotatingLog.await("retrying");
        Files.copy(certificates.authority(), rotated, StandardCopyOption.REPLACE_EXISTING);
        Eventually.equal("the requests", List.of("/trusted", "/rotated"), () -> paths);
    }
}
