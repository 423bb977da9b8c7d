package dev.vedette.system.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.map.IMap;
import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.MemberKeyFile;
import dev.vedette.membership.MemberKeys;
import dev.vedette.process.ProcessVertx;
import dev.vedette.process.log.ServerLog;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.bus.JsonCodec;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A peer that has taken over a member's connections records, replays, alters and forges the members' messages while their master is
 * killed. It uses the secret only to join.
 */
class ForeignMemberIT {

    private static final String MASTER = "mymaster";
    private static final long FORGED_EPOCH = 1_000_000;

    @TempDir
    Path directory;

    private final List<Node> servers = new ArrayList<>();
    private final List<Node> sentinels = new ArrayList<>();

    /** All recorded messages, by event-bus address. */
    private record Said(String address, Object body) {}

    private final Queue<Said> heard = new ConcurrentLinkedQueue<>();

    @AfterEach
    void end() {
        servers.forEach(Node::close);
        sentinels.forEach(Node::close);
    }

    private Node start(Node.Kind kind, Path cluster, String... lines) throws IOException {
        Node node = new Node(
                Maker.VEDETTE,
                kind,
                directory.resolve(kind + "-" + (servers.size() + sentinels.size())),
                Ports.reserve());
        node.configure(List.of(lines));
        node.start(
                "--cluster-config",
                cluster.toString(),
                "--cluster-secret-file",
                directory.resolve("secret").toString());
        (kind == Node.Kind.SERVER ? servers : sentinels).add(node);
        return node;
    }

    private void startFamily(Path cluster) throws IOException {
        Node master = start(Node.Kind.SERVER, cluster, "save \"\"", "requirepass open", "masterauth open");
        start(
                Node.Kind.SERVER,
                cluster,
                "save \"\"",
                "requirepass open",
                "masterauth open",
                "replicaof 127.0.0.1 " + master.port());
        for (int i = 0; i < 3; i++) {
            start(
                    Node.Kind.SENTINEL,
                    cluster,
                    "sentinel monitor " + MASTER + " 127.0.0.1 " + master.port() + " 2",
                    "sentinel auth-pass " + MASTER + " open",
                    "sentinel down-after-milliseconds " + MASTER + " 2000",
                    "sentinel failover-timeout " + MASTER + " 20000");
        }
        for (Node sentinel : sentinels) {
            Eventually.holds(sentinel + " knows all", () -> {
                var seen = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
                assertEquals("1", seen.get("num-slaves"));
                assertEquals("2", seen.get("num-other-sentinels"));
            });
            sentinel.awaitLog("Joined the cluster");
        }
    }

    private void disturb(HazelcastMember foreign) {
        EventBus bus = foreign.vertx().eventBus();
        JsonCodec.registerAll(bus);
        for (String address : List.of(
                NodeStatus.ADDRESS,
                SentinelEvent.ADDRESS,
                BallotCast.ADDRESS,
                MasterSwitched.ADDRESS,
                "vedette.contact")) {
            bus.consumer(address, message -> {
                // A limit per address: replayed ballots must not crowd out the status records.
                long count = heard.stream()
                        .filter(said -> said.address().equals(address))
                        .count();
                if (count < 100 && message.body() instanceof Buffer bytes) {
                    heard.add(new Said(address, bytes));
                }
            });
        }
        IMap<String, String> ballots = foreign.hazelcast().getMap(BallotCast.MAP);
        List<String> ids = sentinels.stream()
                .map(sentinel -> TestClient.text(sentinel.port(), "SENTINEL", "MYID"))
                .toList();
        int nobody = Ports.reserve();
        foreign.vertx().setPeriodic(100, tick -> {
            for (Said said : heard.stream().limit(20).toList()) {
                Buffer altered = ((Buffer) said.body()).copy();
                altered.setByte(altered.length() - 1, (byte) ~altered.getByte(altered.length() - 1));
                bus.publish(said.address(), said.body()).publish(said.address(), altered);
                bus.publish(BallotCast.ADDRESS, said.body());
            }
            for (String id : ids) {
                BallotCast ballot = new BallotCast(MASTER, FORGED_EPOCH, id, "nobody");
                bus.publish(BallotCast.ADDRESS, ballot);
                ballots.setAsync(ballot.key(), ballot.leader());
                bus.publish(MasterSwitched.ADDRESS, new MasterSwitched(MASTER, FORGED_EPOCH, id, "127.0.0.1", nobody));
            }
            for (Node server : servers) {
                bus.send(
                        new NodeAddresses("127.0.0.1:" + server.port()).command(),
                        new NodeCommand(List.of("SET", "forged", "yes"), "default", "open"));
            }
        });
    }

    @Test
    void aMemberWithoutTheSecretReadsNothingAndChangesNothing() throws Exception {
        String name = "foreign-" + ProcessHandle.current().pid();
        Path cluster = Checkout.clusterConfig(directory, name);
        Files.writeString(directory.resolve("secret"), "a secret of more than thirty-two characters\n");
        startFamily(cluster);
        Node outsider = new Node(Maker.VEDETTE, Node.Kind.SERVER, directory.resolve("outsider"), Ports.reserve());
        try (outsider) {
            outsider.configure(List.of("save \"\""));
            outsider.start("--cluster-config", cluster.toString());
            outsider.awaitLog("this process was started without --cluster-secret-file");
            outsider.awaitLog("members: 1");
        }
        MemberKeys keys = MemberKeys.read(
                Map.of(MemberKeyFile.SECRET, directory.resolve("secret").toString()), Map.of());
        ServerLog log = new ServerLog("foreign");
        log.writeTo(directory.resolve("foreign.log"));
        HazelcastMember foreign = HazelcastMember.join(
                        HazelcastFile.read(cluster).with(keys), ProcessVertx.options(1), "", log)
                .toCompletionStage()
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);
        try {
            disturb(foreign);
            for (Node sentinel : sentinels) {
                sentinel.awaitLog("Refusing cluster records");
            }
            Eventually.holds(
                    "servers and sentinels speak",
                    () -> assertTrue(heard.stream()
                                    .filter(said -> said.address().equals(NodeStatus.ADDRESS))
                                    .count()
                            > 10));
            servers.getFirst().signal("KILL");
            for (Node sentinel : sentinels) {
                Eventually.equal(
                        "the master of " + sentinel,
                        List.of("127.0.0.1", Integer.toString(servers.get(1).port())),
                        () -> TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER));
            }
        } finally {
            foreign.leave().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
        for (Said said : heard) {
            String text = said.body().toString();
            assertFalse(text.contains("redis_version") || text.contains(MASTER), said.address() + " " + text);
        }
        for (Node sentinel : sentinels) {
            long epoch = Long.parseLong(String.valueOf(TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER)
                    .get("config-epoch")));
            assertTrue(epoch < FORGED_EPOCH, "epoch " + epoch);
            long refusals = sentinel.log()
                    .lines()
                    .filter(line -> line.contains("Refusing"))
                    .count();
            assertTrue(refusals <= 3, sentinel.log());
        }
        try (var client = servers.get(1).connect()) {
            client.text("AUTH", "open");
            assertEquals("0", client.text("EXISTS", "forged"));
        }
    }
}
