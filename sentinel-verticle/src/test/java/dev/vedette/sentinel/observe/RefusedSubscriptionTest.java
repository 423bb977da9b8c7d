package dev.vedette.sentinel.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RefusedSubscriptionTest {

    private static final Credentials NONE = new Credentials() {
        @Override
        public Optional<LogIn> of(LinkId link) {
            return Optional.empty();
        }

        @Override
        public String name(LinkId link, String command) {
            return command;
        }

        @Override
        public String myId() {
            return "id";
        }
    };

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** An immediate report would lead to ten reconnects per second, and as many TLS handshakes. */
    @Test
    void aRefusedSubscriptionIsReportedOnlyAfterASecond() throws Exception {
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.write("-NOAUTH Authentication required.\r\n".repeat(2)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Address address = Address.of("127.0.0.1", port);
        CompletableFuture<Event> first = new CompletableFuture<>();
        HostResolver hosts = new HostResolver(vertx, () -> false, System.getLogger("test"));
        Links links = new Links(
                vertx, Optional.empty(), null, NONE, hosts, event -> first.complete(event.apply(new Moment(0, 0, 0))));

        long startNanos = System.nanoTime();
        vertx.runOnContext(v -> links.connect(new LinkId.ToNode("m", address), address, LinkId.Channel.PUBSUB));
        Event event = first.get(Eventually.LIMIT.toMillis(), TimeUnit.MILLISECONDS);

        assertTrue(System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(1));
        assertEquals(
                "NOAUTH Authentication required.",
                assertInstanceOf(Event.LinkDown.class, event).reason());
    }
}
