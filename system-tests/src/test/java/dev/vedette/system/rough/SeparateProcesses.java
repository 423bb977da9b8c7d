package dev.vedette.system.rough;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Deployment;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** Servers with sentinels, or one shard. Only the detection of a closed port lets them fail over in time. */
final class SeparateProcesses implements Group {

    private final Deployment deployment;
    private final Deployment.Mode mode;

    SeparateProcesses(Path directory, Deployment.Mode mode) {
        this.deployment = new Deployment(directory);
        this.mode = mode;
    }

    @Override
    public void start() throws IOException {
        deployment.start(mode, "appendonly yes", "appendfsync always");
        deployment.setOnSentinels("down-after-milliseconds", 60_000);
        deployment.setOnSentinels("down-after-hint-milliseconds", 1000);
        deployment.roughen();
    }

    @Override
    public InetSocketAddress lookUpMaster() throws IOException {
        List<Reply> address;
        if (deployment.isCluster()) {
            try (TestClient client = deployment.servers().stream()
                    .filter(Node::isAlive)
                    .findFirst()
                    .orElseThrow()
                    .connect()) {
                List<Reply> ranges = client.call("CLUSTER", "SLOTS").elements();
                assertEquals(1, ranges.size());
                address = ranges.getFirst().elements().get(2).elements();
            }
        } else {
            try (TestClient client = deployment.sentinels().getLast().connect()) {
                address = client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", Deployment.MASTER)
                        .elements();
            }
        }
        String host = String.valueOf(address.getFirst().text());
        int port = Integer.parseInt(String.valueOf(address.get(1).text()));
        // Java would also accept other spellings of an IPv6 address, but redis-cli and Redis's sentinels do not.
        assertTrue(
                host.startsWith("10.9.")
                        || deployment.servers().stream()
                                .anyMatch(server -> server.host().equals(host)),
                host);
        return new InetSocketAddress(host, port);
    }

    @Override
    public void failOver() {
        Node target = deployment.replicas().getLast();
        Eventually.holds("the failover starts", () -> {
            if (deployment.isCluster()) {
                TestClient.text(target.port(), "CLUSTER", "FAILOVER");
            } else {
                TestClient.text(
                        deployment.sentinels().getFirst().port(),
                        "SENTINEL",
                        "FAILOVER",
                        Deployment.MASTER,
                        "TO",
                        target.host(),
                        "" + target.port());
            }
        });
    }

    @Override
    public void breakMaster() throws IOException {
        Node master = deployment.master();
        if (!deployment.hasWriteQuorum()) {
            deployment.replicas().forEach(replica -> replica.awaitSynced(master));
        }
        master.signal("KILL");
    }

    @Override
    public void restore() throws IOException {
        for (Node server : deployment.servers()) {
            if (!server.isAlive()) {
                server.start();
            }
        }
        deployment.awaitHealthy();
    }

    @Override
    public void close() throws IOException {
        deployment.close();
    }
}
