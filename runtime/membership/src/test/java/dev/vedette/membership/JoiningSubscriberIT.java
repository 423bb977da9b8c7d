package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.vedette.testkit.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new member subscribes while Hazelcast migrates partitions to it. The other members must see every subscription. */
class JoiningSubscriberIT {

    private static final int MEMBERS = 6;
    private static final int ADDRESSES = 200;

    @AutoClose
    private final BusMembers bus = new BusMembers();

    @Test
    void everyMemberReachesEachNewSubscriber(@TempDir Path directory) throws Exception {
        Path file = Checkout.clusterConfig(directory, "joining");
        for (int member = 0; member < MEMBERS; member++) {
            bus.join(file);
            for (int address = 0; address < ADDRESSES; address++) {
                bus.subscribe(member, "address-" + address);
            }
            bus.awaitRoutes();
        }
    }

    /** The periodic repair hides a stale read from the test above. */
    @Test
    void staleReadsAreDisabled(@TempDir Path directory) throws Exception {
        HazelcastFile file = HazelcastFile.read(Checkout.clusterConfig(directory, "joining"));

        assertTrue(new HazelcastProperties(file.config())
                .getBoolean(ClusterProperty.DISABLE_STALE_READ_ON_PARTITION_MIGRATION));
    }
}
