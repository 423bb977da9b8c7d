package dev.vedette.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.console.api.Role;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.QuickRound;
import dev.vedette.testkit.Servers;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.Timeout;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a console. The tests take the place of nodes on the event bus, or observe real servers as their clients. */
@ExtendWith(VertxExtension.class)
@Timeout(value = 2, timeUnit = TimeUnit.MINUTES)
@QuickRound
class ConsoleVerticleIT {

    private static final ConsoleOptions ANY_PORT = new ConsoleOptions().withPort(0);

    private Vertx vertx;
    private HttpClient http;

    @BeforeEach
    void createClient(Vertx vertx) {
        this.vertx = vertx;
        http = vertx.createHttpClient();
    }

    /** Deploys a console, and returns its port. */
    private Future<Integer> deploy(ConsoleOptions options) {
        ConsoleVerticle console = new ConsoleVerticle(options, System.getLogger("console"));
        return vertx.deployVerticle(console).map(_ -> console.port());
    }

    /** Posts as the console's page does. Fails unless the response has this status. */
    private Future<JsonObject> post(int port, String path, JsonObject body, int status) {
        return http.request(HttpMethod.POST, port, "127.0.0.1", "/api/" + path)
                .compose(request -> request.putHeader("Content-Type", "application/json")
                        .putHeader("Origin", "http://127.0.0.1:" + port)
                        .send(body.toBuffer())
                        .compose(response -> response.body().map(content -> {
                            assertEquals(status, response.statusCode(), content::toString);
                            return content.toJsonObject();
                        })));
    }

    @Test
    void requestsTheNodesStatusWhenItStarts() throws TimeoutException {
        AtomicInteger requests = new AtomicInteger();
        vertx.eventBus().consumer(NodeStatus.ASK_ADDRESS, _ -> requests.incrementAndGet());

        await(deploy(ANY_PORT));

        Eventually.equal("the number of status requests", 1, requests::get);
    }

    @Test
    void aTakenPortFailsTheDeployment(VertxTestContext test) {
        Future<Integer> first = deploy(ANY_PORT);

        first.compose(port -> deploy(ANY_PORT.withPort(port))).onComplete(test.failing(failure -> {
            String text = failure.toString();
            assertTrue(text.contains("Console cannot listen on 127.0.0.1:" + first.result()), text);
            test.completeNow();
        }));
    }

    @Test
    void runsACommandAtTheChosenNode(VertxTestContext test) {
        String node = SimulatedCluster.real("127.0.0.1:6380");
        List<NodeCommand> received = new CopyOnWriteArrayList<>();
        MemberBus bus = MemberBus.of(vertx);
        bus.answer(new NodeAddresses(node).command(), command -> {
            received.add(command);
            return Future.succeededFuture(Buffer.buffer("*2\r\n$5\r\nhe\"lo\r\n:42\r\n"));
        });
        List<NodeStatus> reports = new SimulatedCluster().reports(System.currentTimeMillis());
        JsonObject request = JsonObject.of("node", node, "line", "MGET \"a b\" c", "user", "ann", "password", "secret");

        deploy(ANY_PORT)
                .andThen(_ -> reports.forEach(report -> bus.publish(NodeStatus.ADDRESS, report)))
                .compose(port -> post(port, "command", request, 200))
                .onComplete(test.succeeding(reply -> {
                    assertEquals("1) \"he\\\"lo\"\n2) (integer) 42", reply.getString("text"));
                    assertEquals(List.of(new NodeCommand(List.of("MGET", "a b", "c"), "ann", "secret")), received);
                    test.completeNow();
                }));
    }

    @Test
    void addingAReplicaNeedsAnAdministratorWhoKnowsWhatIsLost(@TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory)) {
            String master = "127.0.0.1:" + servers.start(Maker.REDIS).port();
            Node newcomer = servers.start(Maker.REDIS);
            String address = "127.0.0.1:" + newcomer.port();
            RedisAPI client = RedisAPI.api(Redis.createClient(vertx, "redis://" + address));
            ConsoleOptions options = ANY_PORT.withNodes(List.of(master)).withSilentAfterMillis(30_000);
            int admin = await(deploy(options));
            int operator = await(deploy(options.withAccess(new AccessOptions(null, null, Role.OPERATOR, false))));
            JsonObject add = JsonObject.of("node", master, "operation", "add", "address", address);
            JsonObject save = JsonObject.of("node", master, "operation", "save");
            Eventually.holds("both consoles have polled the master", () -> {
                assertFalse(preview(admin, add).getBoolean("stopped"));
                assertFalse(preview(operator, save).getBoolean("stopped"));
            });

            await(post(operator, "operations/rehearse", add, 403));
            assertTrue(preview(admin, add.copy().put("address", master)).getBoolean("stopped"));

            add.put("agreed", preview(admin, add).getString("fingerprint"));
            await(client.set(List.of("written", "after the preview")));
            JsonObject newPlan = await(post(admin, "operations/run", add, 200));
            assertTrue(newPlan.getBoolean("changed"));
            assertEquals("master", await(client.role()).get(0).toString());

            add.put("agreed", newPlan.getString("fingerprint"));
            for (Object step : await(post(admin, "operations/run", add, 200)).getJsonArray("results")) {
                assertEquals("done", ((JsonObject) step).getString("state"), step::toString);
            }
            newcomer.awaitUp();
        }
    }

    private JsonObject preview(int port, JsonObject operation) throws TimeoutException {
        return await(post(port, "operations/rehearse", operation, 200));
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(2, TimeUnit.MINUTES);
    }
}
