package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.core.HazelcastInstance;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Members of one event bus in this JVM, with a check that messages reach their subscribers. */
final class BusMembers implements AutoCloseable {

    private static final int MESSAGES_PER_ATTEMPT = 100;

    private record Route(int from, int to, String address) {}

    private final List<HazelcastMember> members = new ArrayList<>();
    private final Set<Route> missing = ConcurrentHashMap.newKeySet();

    @Override
    public void close() throws TimeoutException {
        for (HazelcastMember member : members.reversed()) {
            member.leave().await(1, TimeUnit.MINUTES);
        }
    }

    HazelcastInstance hazelcast() {
        return members.getFirst().hazelcast();
    }

    void join(Path file) throws Exception {
        ServerLog log = new ServerLog("member");
        log.writeTo(file.resolveSibling("log"));
        members.add(HazelcastMember.join(HazelcastFile.read(file), ProcessVertx.options(1), "", log)
                .await(1, TimeUnit.MINUTES));
    }

    void awaitRoutes() {
        Eventually.holds("messages reach the new member", () -> {
            missing.stream().limit(MESSAGES_PER_ATTEMPT).forEach(this::publish);
            assertEquals(Set.of(), missing);
        });
    }

    private void publish(Route route) {
        members.get(route.from).vertx().eventBus().publish(route.address, route.from);
    }

    void subscribe(int member, String address) throws TimeoutException {
        for (int from = 0; from <= member; from++) {
            missing.add(new Route(from, member, address));
        }
        Vertx vertx = members.get(member).vertx();
        vertx.eventBus()
                .<Integer>consumer(address, message -> missing.remove(new Route(message.body(), member, address)))
                .completion()
                .await(1, TimeUnit.MINUTES);
    }
}
