package dev.vedette.sentinel.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.client.Client;
import dev.vedette.client.ClientOptions;
import dev.vedette.client.Endpoint;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The peer's connections open only when the test allows it. */
@ExtendWith(VertxExtension.class)
class CommandPoolIT {

    private static final long LIMIT_MS = Eventually.LIMIT.toMillis();

    private final Promise<Void> reachable = Promise.promise();
    private final AtomicInteger attempts = new AtomicInteger();
    private Context context;
    private CommandPool pool;

    @BeforeEach
    void startPeer(Vertx vertx) throws Exception {
        int port = await(vertx.createNetServer()
                        .connectHandler(socket -> socket.handler(request -> socket.write("+PONG\r\n")))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        Client client = new Client(vertx, ClientOptions.connectingWithin((int) LIMIT_MS));
        context = vertx.getOrCreateContext();
        pool = new CommandPool(
                vertx,
                () -> {
                    attempts.incrementAndGet();
                    return reachable.future().compose(_ -> client.connect(Endpoint.of("127.0.0.1", port)));
                },
                List::of);
    }

    @Test
    void commandsThatTimeOutStartNoFurtherAttemptsAndTheLateConnectionsAreUsed() throws Exception {
        for (int i = 0; i < 10; i++) {
            assertEquals("no reply within 1 ms", onLoop(() -> ping(1)));
        }
        List<String> replies = onLoop(() -> {
            Future<List<String>> all = pings(2);
            reachable.complete();
            return all;
        });
        assertEquals(List.of("PONG", "PONG"), replies);
        assertEquals(2, attempts.get());
    }

    @Test
    void everyWaitingCommandGetsItsReply() throws Exception {
        reachable.complete();
        assertEquals(Collections.nCopies(20, "PONG"), onLoop(() -> pings(20)));
    }

    @Test
    void everyWaitingCommandFailsWithTheCauseOfAFailedAttempt() throws Exception {
        List<String> replies = onLoop(() -> {
            Future<List<String>> all = pings(5);
            reachable.fail("refused");
            return all;
        });
        assertEquals(Collections.nCopies(5, "refused"), replies);
    }

    private Future<String> ping(long timeoutMs) {
        return pool.call(List.of("PING"), timeoutMs)
                .map(reply -> String.valueOf(reply.text()))
                .otherwise(failure -> String.valueOf(failure.getMessage()));
    }

    private Future<List<String>> pings(int count) {
        return Future.all(Stream.generate(() -> ping(LIMIT_MS)).limit(count).toList())
                .map(all -> all.list());
    }

    private <T> T onLoop(Supplier<Future<T>> action) throws Exception {
        Promise<T> result = Promise.promise();
        context.runOnContext(_ -> action.get().onComplete(result));
        return await(result.future());
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(LIMIT_MS, TimeUnit.MILLISECONDS);
    }
}
