package dev.vedette.launcher.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.node.NodeVertx;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import io.vertx.core.Vertx;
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
        NodeLog log = new NodeLog("member");
        log.writeTo(directory.resolve("log"));
        for (int member = 0; member < MEMBERS; member++) {
            members.add(ClusterMember.join(ClusterFile.read(file), NodeVertx.options(1), "", log)
                    .await(1, TimeUnit.MINUTES));
            for (int address = 0; address < ADDRESSES; address++) {
                subscribe(member, "address-" + address);
            }
            Eventually.holds("messages reach the new member", () -> {
                missing.stream().limit(MESSAGES_PER_ATTEMPT).forEach(this::publish);
                assertEquals(Set.of(), missing);
            });
        }
    }

    /** The test above hits a stale read only in some runs. */
    @Test
    void staleReadsAreDisabled(@TempDir Path directory) throws Exception {
        ClusterFile file = ClusterFile.read(Checkout.clusterConfig(directory, "joining"));

        assertTrue(new HazelcastProperties(file.config())
                .getBoolean(ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION));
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
