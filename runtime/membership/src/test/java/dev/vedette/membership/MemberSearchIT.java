package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.RecordingLog;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberSearchIT {

    private static final String CLUSTER = "search";

    private final List<HazelcastInstance> members = new ArrayList<>();
    private final RecordingLog log = new RecordingLog();
    private final Path directory;
    private final Path file;

    MemberSearchIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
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
            join(log);
            assertEquals(2, size(join(log)));
        }
    }

    @Test
    void onlyProcessesWithTheSecretJoin() throws IOException {
        RecordingLog withoutSecret = new RecordingLog();
        RecordingLog withAnother = new RecordingLog();
        HazelcastInstance first = join(log, "old");
        assertEquals(1, size(join(withoutSecret)));
        assertEquals(1, size(join(withAnother, "other")));
        assertEquals(2, size(join(log, "old", "new")));
        assertEquals(2, size(first));
        log.await("it has no cluster secret");
        log.await("it has a different cluster secret");
        withoutSecret.await("this process was started without --cluster-secret-file");
        withAnother.await("it has a different cluster secret");

        // Without the probe, which keeps Vedette's own processes from even trying.
        Config stock = config().setProperty("hazelcast.max.join.seconds", "3");
        stock.getNetworkConfig().getJoin().getTcpIpConfig().setConnectionTimeoutSeconds(1);
        Address target = first.getCluster().getLocalMember().getAddress();
        stock.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .setMembers(List.of(target.getHost() + ":" + target.getPort()));
        try {
            members.add(Hazelcast.newHazelcastInstance(stock));
        } catch (IllegalStateException gaveUp) {
            // It either gives up or founds its own cluster, depending on the timing.
        }
        assertEquals(2, size(first));
    }

    private static int size(HazelcastInstance member) {
        return member.getCluster().getMembers().size();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hazelcastClientsAreRejected(boolean withSecret) throws IOException {
        HazelcastInstance started = withSecret ? join(log, "secret") : join(log);
        Address member = started.getCluster().getLocalMember().getAddress();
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

    private HazelcastInstance join(RecordingLog target, String... secrets) throws IOException {
        members.add(new MemberSearch.Context(MemberAdmissionIT.keys(directory, secrets), target).start(config()));
        return members.getLast();
    }
}
