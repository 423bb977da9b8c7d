package dev.vedette.launcher.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.multimap.MultiMap;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastRegistrationInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new member subscribes while Hazelcast migrates partitions to it. The other members must see every subscription. */
class JoiningSubscriberIT {

    private static final int MEMBERS = 6;
    private static final int ADDRESSES = 200;
    private static final int MESSAGES_PER_ATTEMPT = 100;

    private record Route(int from, int to, String address) {}

    private final List<ClusterMember> members = new ArrayList<>();
    private final Set<Route> missing = ConcurrentHashMap.newKeySet();

    @AfterEach
    void leave() throws TimeoutException {
        for (ClusterMember member : members.reversed()) {
            member.leave().await(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void everyMemberReachesEachNewSubscriber(@TempDir Path directory) throws Exception {
        Path file = Checkout.clusterConfig(directory, "joining");
        for (int member = 0; member < MEMBERS; member++) {
            join(file);
            for (int address = 0; address < ADDRESSES; address++) {
                subscribe(member, "address-" + address);
            }
            awaitRoutes();
        }
    }

    /** The periodic repair hides a stale read from the test above. */
    @Test
    void staleReadsAreDisabled(@TempDir Path directory) throws Exception {
        ClusterFile file = ClusterFile.read(Checkout.clusterConfig(directory, "joining"));

        assertTrue(new HazelcastProperties(file.config())
                .getBoolean(ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION));
    }

    /** A late clean-up, or the loss of a partition with its backup, removes the entries of a live member. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostEntriesAreRegisteredAgain(boolean subscriptions, @TempDir Path directory) throws Exception {
        Path file = Checkout.clusterConfig(directory, "joining");
        join(file);
        join(file);
        subscribe(1, "news");

        HazelcastInstance hazelcast = members.getFirst().hazelcast();
        if (subscriptions) {
            assertEquals(1, hazelcast.getMultiMap("__vertx.subs").remove("news").size());
        } else {
            assertEquals(2, hazelcast.getMap("__vertx.nodeInfo").size());
            hazelcast.getMap("__vertx.nodeInfo").clear();
            Eventually.equal("the bus addresses", 2, hazelcast.getMap("__vertx.nodeInfo")::size);
        }

        awaitRoutes();
    }

    /** A failed clean-up or a merge leaves entries that would take a share of the messages. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void obsoleteEntriesAreRemoved(boolean own, @TempDir Path directory) throws Exception {
        join(Checkout.clusterConfig(directory, "joining"));
        subscribe(0, "news");
        MultiMap<String, HazelcastRegistrationInfo> entries =
                members.getFirst().hazelcast().getMultiMap("__vertx.subs");
        HazelcastRegistrationInfo live = entries.get("news").iterator().next();
        String node = own ? live.unwrap().nodeId() : "departed";
        long start = System.nanoTime();

        assertTrue(
                entries.put("news", new HazelcastRegistrationInfo(new RegistrationInfo(node, Long.MAX_VALUE, false))));

        Eventually.equal("the entries", List.of(live), () -> List.copyOf(entries.get("news")));
        assertTrue(own || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(30), "another node has time to join");
    }

    private void join(Path file) throws Exception {
        NodeLog log = new NodeLog("member");
        log.writeTo(file.resolveSibling("log"));
        members.add(ClusterMember.join(ClusterFile.read(file), NodeVertx.options(1), "", log)
                .await(1, TimeUnit.MINUTES));
    }

    private void awaitRoutes() {
        Eventually.holds("messages reach the new member", () -> {
            missing.stream().limit(MESSAGES_PER_ATTEMPT).forEach(this::publish);
            assertEquals(Set.of(), missing);
        });
    }

    private void publish(Route route) {
        members.get(route.from).vertx().eventBus().publish(route.address, route.from);
    }

    private void subscribe(int member, String address) throws TimeoutException {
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
