package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.multimap.MultiMap;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastRegistrationInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members correct the event bus's entries in Hazelcast. */
class BusRepairIT {

    @AutoClose
    private final BusMembers bus = new BusMembers();

    /** A late clean-up, or the loss of a partition with its backup, removes the entries of a live member. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostEntriesAreRegisteredAgain(boolean subscriptions, @TempDir Path directory) throws Exception {
        Path file = Checkout.clusterConfig(directory, "joining");
        bus.join(file);
        bus.join(file);
        bus.subscribe(1, "news");

        HazelcastInstance hazelcast = bus.hazelcast();
        if (subscriptions) {
            assertEquals(1, hazelcast.getMultiMap("__vertx.subs").remove("news").size());
        } else {
            assertEquals(2, hazelcast.getMap("__vertx.nodeInfo").size());
            hazelcast.getMap("__vertx.nodeInfo").clear();
            Eventually.equal("the bus addresses", 2, hazelcast.getMap("__vertx.nodeInfo")::size);
        }

        bus.awaitRoutes();
    }

    /** A failed clean-up or a merge leaves entries that would take a share of the messages. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void obsoleteEntriesAreRemoved(boolean own, @TempDir Path directory) throws Exception {
        bus.join(Checkout.clusterConfig(directory, "joining"));
        bus.subscribe(0, "news");
        MultiMap<String, HazelcastRegistrationInfo> entries = bus.hazelcast().getMultiMap("__vertx.subs");
        HazelcastRegistrationInfo live = entries.get("news").iterator().next();
        String node = own ? live.unwrap().nodeId() : "departed";
        long start = System.nanoTime();

        assertTrue(
                entries.put("news", new HazelcastRegistrationInfo(new RegistrationInfo(node, Long.MAX_VALUE, false))));

        Eventually.equal("the entries", List.of(live), () -> List.copyOf(entries.get("news")));
        assertTrue(own || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(30), "another node has time to join");
    }
}
