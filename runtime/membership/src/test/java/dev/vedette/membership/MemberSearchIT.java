package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberSearchIT {

    private static final String CLUSTER = "search";

    private final List<HazelcastInstance> members = new ArrayList<>();
    private final Path file;

    MemberSearchIT(@TempDir Path directory) throws IOException {
        file = Checkout.clusterConfig(directory, CLUSTER);
    }

    @AfterEach
    void stop() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    @Test
    void aPortOfAnotherProgramDoesNotStallTheJoin() throws IOException {
        int firstPort = config().getNetworkConfig().getPort();
        try (var _ = new ServerSocket(firstPort, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            join();
            assertEquals(2, join().getCluster().getMembers().size());
        }
    }

    @Test
    void hazelcastClientsAreRejected() throws IOException {
        Address member = join().getCluster().getLocalMember().getAddress();
        ClientConfig client = new ClientConfig().setClusterName(CLUSTER);
        client.getNetworkConfig().addAddress(member.getHost() + ":" + member.getPort());
        client.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        client.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(0);
        assertThrows(
                IllegalStateException.class,
                () -> HazelcastClient.newHazelcastClient(client).shutdown());
    }

    private Config config() throws IOException {
        return HazelcastFile.read(file).config();
    }

    private HazelcastInstance join() throws IOException {
        members.add(new MemberSearch.Context().start(config()));
        return members.getLast();
    }
}
