package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.PrometheusText;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the console's Prometheus metrics and health probes. */
class MonitoringIT {

    private record Answer(int status, String type, String text) {}

    private final Vertx vertx = Vertx.vertx();
    /** A field, because Vert.x closes an unreachable client. */
    private final HttpClient http = vertx.createHttpClient();

    private final ConsoleVerticle console =
            new ConsoleVerticle(new ConsoleOptions().withPort(0).withReadOnly(true), System.getLogger("console"));

    @AfterEach
    void stop() throws Exception {
        await(vertx.close());
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private Future<Answer> ask(String path, String host) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setHost("127.0.0.1")
                .setPort(console.port())
                .setURI(path);
        return http.request(options)
                .compose(request -> request.authority(HostAndPort.create(host, console.port()))
                        .send())
                .compose(MonitoringIT::answer);
    }

    private static Future<Answer> answer(HttpClientResponse response) {
        return response.body()
                .map(Buffer::toString)
                .map(body ->
                        new Answer(response.statusCode(), String.valueOf(response.getHeader("Content-Type")), body));
    }

    @Test
    void tellsOfTheWholeFamily() throws Exception {
        await(vertx.deployVerticle(console));
        SimulatedCluster cluster = new SimulatedCluster();
        cluster.reports(System.currentTimeMillis())
                .forEach(report -> vertx.eventBus().publish(NodeStatus.ADDRESS, report));

        PrometheusText metrics = Eventually.match(
                "all seven are up",
                () -> PrometheusText.parse(await(ask("/metrics", "127.0.0.1")).text),
                text -> text.samples().stream()
                                .filter(sample -> sample.metric().equals("redis_up"))
                                .mapToDouble(PrometheusText.Sample::value)
                                .sum()
                        == 7);
        assertEquals(1, metrics.value("redis_master_link_up", "instance", SimulatedCluster.real("127.0.0.1:6380")));
        assertEquals("text/plain; version=0.0.4; charset=utf-8", await(ask("/metrics", "127.0.0.1")).type);

        for (Future<Answer> one : IntStream.range(0, 8)
                .mapToObj(i -> ask("/metrics", "localhost"))
                .toList()) {
            assertEquals(200, await(one).status, "scrapes that come together");
        }
        assertEquals(403, await(ask("/metrics", "elsewhere.example")).status, "the console's own rule for names");
        assertEquals(200, await(ask("/health/live", "127.0.0.1")).status);
        assertEquals(200, await(ask("/health/ready", "127.0.0.1")).status);
        assertTrue(await(ask("/health", "127.0.0.1")).text.contains("browsers"), "the older page");
        assertTrue(await(ask("/", "127.0.0.1")).text.contains("<html"), "the page itself");
    }
}
