package dev.vedette.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.OperationTimeoutException;
import dev.vedette.bus.remote.MemberBus;
import dev.vedette.testkit.Checkout;
import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Ports;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.Response;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sentinel verticles monitor real redis-servers: alone, in a group, over Hazelcast, and beside real redis-sentinels. */
@Needs(Need.REDIS)
@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SentinelRedisIT {

    private static final String MASTER = "mymaster";

    @TempDir
    Path directory;

    private final List<Node> servers = new ArrayList<>();
    private final List<Node> redisSentinels = new ArrayList<>();
    private final List<DeployedSentinel> deployed = new ArrayList<>();
    private final List<Vertx> members = new ArrayList<>();
    private final List<Throwable> unhandled = new CopyOnWriteArrayList<>();

    /** A client of each running sentinel, by port. */
    private final Map<Integer, RedisAPI> sentinels = new LinkedHashMap<>();

    private Vertx vertx;

    @BeforeEach
    void recordExceptions(Vertx vertx) {
        this.vertx = vertx.exceptionHandler(unhandled::add);
    }

    @AfterEach
    void stop() {
        servers.forEach(Node::close);
        redisSentinels.forEach(Node::close);
        List.copyOf(deployed).forEach(this::undeploy);
        members.forEach(member -> member.close().await());
        assertEquals(List.of(), unhandled);
    }

    // ------------------------------------------------------------------ fixtures

    private void startServers(int replicas) throws IOException {
        for (int i = 0; i <= replicas; i++) {
            String following =
                    i == 0 ? "" : "replicaof 127.0.0.1 " + servers.getFirst().port();
            servers.add(Node.server(
                    Maker.REDIS,
                    directory.resolve("server" + i),
                    "save \"\"",
                    "repl-diskless-sync-delay 0",
                    following));
        }
        servers.stream().skip(1).forEach(Node::awaitUp);
        // Redis refuses FAILOVER until it has reaped the child that sent the snapshot.
        for (int i = 0; i < replicas; i++) {
            String field = "slave" + i;
            Eventually.match(
                    "an online replica",
                    () -> servers.getFirst().info("replication", field),
                    line -> line.contains("state=online"));
        }
    }

    private void startSentinels(Maker maker, int count, int quorum, String... directives) throws IOException {
        for (int i = 0; i < count; i++) {
            Node node = new Node(
                    maker, Node.Kind.SENTINEL, directory.resolve("sentinel" + sentinels.size()), Ports.reserve());
            node.configure(List.of(
                    "sentinel monitor " + MASTER + " 127.0.0.1 "
                            + servers.getFirst().port() + " " + quorum,
                    // Long enough that a master which is short of CPU is not replaced before the test kills it.
                    "sentinel down-after-milliseconds " + MASTER + " 5000",
                    "sentinel failover-timeout " + MASTER + " 10000",
                    String.join("\n", directives)));
            if (maker == Maker.REDIS) {
                redisSentinels.add(node);
                node.start();
                node.awaitServing();
            } else {
                deploy(node.file("node.conf"));
            }
            // Polls more often, so that the tests do not wait for the INFO period of ten seconds.
            assertEquals(
                    "OK",
                    sentinel(node.port(), "DEBUG", "info-period", "1000", "publish-period", "500")
                            .toString());
        }
    }

    private void deploy(Path file) throws IOException {
        deployed.add(DeployedSentinel.deploy(vertx, file, () -> {}).await());
    }

    /** Like a killed process, an undeployed sentinel saves nothing and notifies no peer. */
    private void undeploy(DeployedSentinel sentinel) {
        deployed.remove(sentinel);
        sentinels.remove(sentinel.port());
        vertx.undeploy(sentinel.verticle().deploymentID()).await();
    }

    /** Starts a Hazelcast member on loopback, and connects these sentinels to it. */
    private HazelcastInstance startMember(Path clusterXml, List<DeployedSentinel> joining) throws IOException {
        Config config = new FileSystemXmlConfig(clusterXml.toFile())
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setConnectionTimeoutSeconds(60);
        HazelcastClusterManager manager = new HazelcastClusterManager(config);
        Vertx member = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(manager)
                .buildClustered()
                .await();
        members.add(member.exceptionHandler(unhandled::add));
        for (DeployedSentinel sentinel : joining) {
            sentinel.verticle().join(member, manager.getHazelcastInstance()).await();
        }
        return manager.getHazelcastInstance();
    }

    /** Sends a SENTINEL subcommand, and waits for the reply. */
    private Response sentinel(int port, String... arguments) {
        return sentinels
                .computeIfAbsent(port, _ -> RedisAPI.api(Redis.createClient(vertx, "redis://127.0.0.1:" + port)))
                .send(Command.SENTINEL, arguments)
                .await();
    }

    private String masterField(int port, String field) {
        return sentinel(port, "MASTER", MASTER).get(field).toString();
    }

    private int masterPortAt(int port) {
        return sentinel(port, "GET-MASTER-ADDR-BY-NAME", MASTER).get(1).toInteger();
    }

    // ------------------------------------------------------------------ checks

    /** Waits until each sentinel knows all nodes, and has the connections and the INFO to promote any replica. */
    private void awaitDiscovery() {
        for (int port : sentinels.keySet()) {
            Eventually.holds("the sentinel at " + port + " knows all nodes", () -> {
                Response master = sentinel(port, "MASTER", MASTER);
                assertEquals("master", master.get("flags").toString());
                assertEquals(servers.size() - 1, master.get("num-slaves").toInteger());
                assertEquals(
                        sentinels.size() - 1, master.get("num-other-sentinels").toInteger());
                assertEquals(
                        Set.of("slave ok"),
                        ofEach(port, "REPLICAS", node -> node.get("flags") + " " + node.get("master-link-status")));
            });
        }
    }

    /** Waits until all sentinels report the same new master, and returns it. */
    private Node awaitNewMaster() {
        Set<Integer> named = Eventually.match(
                "all sentinels name the same new master",
                () -> sentinels.keySet().stream().map(this::masterPortAt).collect(Collectors.toSet()),
                ports -> ports.size() == 1 && !ports.contains(servers.getFirst().port()));
        Node master = servers.stream()
                .filter(server -> named.contains(server.port()))
                .findFirst()
                .orElseThrow();
        master.awaitInfo("replication", "role", "master");
        return master;
    }

    /** Waits until all other servers, except the absent ones, follow the master. */
    private void awaitReplicasOf(Node master, Node... absent) {
        for (Node server : servers) {
            if (!server.equals(master) && !List.of(absent).contains(server)) {
                server.awaitInfo("replication", "role", "slave");
                server.awaitInfo("replication", "master_port", Integer.toString(master.port()));
                server.awaitUp();
            }
        }
    }

    /** Kills the master and returns its successor. All servers must follow it, including the restarted old master. */
    private Node killTheMasterAndSeeItReplaced() throws IOException {
        Node old = servers.getFirst();
        // WAIT covers only the writes of its own connection.
        try (TestClient client = old.connect()) {
            assertEquals("OK", client.text("SET", "before", "kept"));
            String others = Integer.toString(servers.size() - 1);
            assertEquals(others, client.text("WAIT", others, "10000"));
        }
        old.signal("KILL");

        Node master = awaitNewMaster();
        awaitReplicasOf(master, old);
        assertEquals("kept", TestClient.text(master.port(), "GET", "before"));
        assertEquals("OK", TestClient.text(master.port(), "SET", "after", "new"));

        old.start();
        old.awaitServing();
        awaitReplicasOf(master);
        Eventually.equal("the old master's value", "new", () -> TestClient.text(old.port(), "GET", "after"));
        for (int port : sentinels.keySet()) {
            assertEquals(master.port(), masterPortAt(port));
        }
        return master;
    }

    // ------------------------------------------------------------------ tests

    @Test
    void oneSentinelIsEnoughWhenItsQuorumIsOne() throws Exception {
        startServers(1);
        startSentinels(Maker.VEDETTE, 1, 1);
        awaitDiscovery();

        killTheMasterAndSeeItReplaced();

        String log = deployed.getFirst().log().drain();
        int at = 0;
        for (String event : List.of(
                "+sdown master",
                "+odown master",
                "+new-epoch 1",
                "+try-failover master",
                "+vote-for-leader",
                "+elected-leader master",
                "+failover-state-select-slave master",
                "+selected-slave slave",
                "+failover-state-send-slaveof-noone slave",
                "+failover-state-wait-promotion slave",
                "+promoted-slave slave",
                "+failover-state-reconf-slaves master",
                "+failover-end master",
                "+switch-master " + MASTER,
                "+slave slave",
                "+convert-to-slave slave")) {
            int found = log.indexOf(event, at);
            assertTrue(found >= 0, "no '" + event + "' in order in:\n" + log);
            at = found;
        }
    }

    private void requestFailover(int sentinel) {
        int port = deployed.get(sentinel).port();
        assertEquals("OK", sentinel(port, "FAILOVER", MASTER).toString());
    }

    @Test
    void aPlannedFailoverUsesTheAnnouncedHostNameAndSendsWorkersNoError() throws Exception {
        startServers(1);
        Node old = servers.getFirst();
        TestClient.text(servers.getLast().port(), "CONFIG", "SET", "replica-announce-ip", "localhost");
        TestClient.text(old.port(), "CLIENT", "KILL", "TYPE", "replica");
        Eventually.holds(
                "the master lists the name",
                () -> assertTrue(
                        TestClient.text(old.port(), "INFO", "replication").contains("ip=localhost")));
        startSentinels(Maker.VEDETTE, 1, 1, "sentinel resolve-hostnames yes");
        awaitDiscovery();
        try (Socket worker = new Socket(InetAddress.getLoopbackAddress(), old.port())) {
            worker.setSoTimeout(30_000);
            worker.getOutputStream().write("BLPOP jobs 0\r\n".getBytes(StandardCharsets.US_ASCII));
            old.awaitInfo("clients", "blocked_clients", "1");

            requestFailover(0);

            assertEquals(-1, worker.getInputStream().read(), "closed without a reply");
        }
        awaitNewMaster().awaitLog("Failover request received");
    }

    @Test
    void aMasterThatCannotLogInToItsSuccessorStaysTheMaster() throws Exception {
        startServers(1);
        Node master = servers.getFirst();
        TestClient.text(master.port(), "CONFIG", "SET", "masterauth", "outdated");
        startSentinels(Maker.VEDETTE, 1, 1);
        awaitDiscovery();

        requestFailover(0);

        master.awaitLog("Failover manually aborted");
        assertEquals("OK", TestClient.text(master.port(), "SET", "k", "v"));
        assertEquals(master.port(), masterPortAt(deployed.getFirst().port()));
    }

    @Test
    void aWrongMasterauthAndMissingPermissionsAreReportedUntilTheyAreFixed() throws Exception {
        startServers(1);
        int master = servers.getFirst().port();
        int replica = servers.getLast().port();
        TestClient.text(master, "CONFIG", "SET", "masterauth", "outdated");
        TestClient.text(replica, "ACL", "SETUSER", "default", "-exec", "-slaveof", "-failover", "-config");
        startSentinels(Maker.VEDETTE, 1, 1);
        int port = deployed.getFirst().port();

        Eventually.holds("INFO has the findings", () -> {
            String info = TestClient.text(port, "INFO", "sentinel");
            assertTrue(info.contains("kind=masterauth,node=127.0.0.1:" + master), info);
            assertTrue(
                    info.contains("kind=permission,node=127.0.0.1:" + replica + ",subject=EXEC SLAVEOF FAILOVER"),
                    info);
            assertTrue(info.contains("kind=unchecked,node=127.0.0.1:" + replica), info);
        });
        assertTrue(deployed.getFirst().log().drain().contains("Correct its masteruser and masterauth"));

        TestClient.text(master, "CONFIG", "SET", "masterauth", "");
        TestClient.text(replica, "ACL", "SETUSER", "default", "+@all", "-psync", "-config");
        deployed.getFirst().log().await("may not run PSYNC on 127.0.0.1:" + replica);
        String refusals = servers.getLast().info("commandstats", "cmdstat_config|get");
        // Neither the query for the passwords nor the one for the save points is repeated.
        assertTrue(refusals.contains("rejected_calls=2,"), refusals);

        TestClient.text(replica, "ACL", "SETUSER", "default", "+@all");
        TestClient.text(replica, "CLIENT", "KILL", "TYPE", "normal");
        Eventually.equal(
                "a finding remains",
                false,
                () -> TestClient.text(port, "INFO", "sentinel").contains("failover_risk"));
        awaitReplicasOf(servers.getFirst());
    }

    @Test
    void aMasterWhoseWritePauseBlocksTheHellosIsNotTreatedAsFrozen() throws Exception {
        startServers(1);
        startSentinels(Maker.VEDETTE, 1, 1);
        awaitDiscovery();
        TestClient.text(servers.getFirst().port(), "CLIENT", "PAUSE", "60000", "WRITE");
        servers.getFirst().awaitInfo("clients", "blocked_clients", "1");

        requestFailover(0);

        awaitNewMaster().awaitLog("Failover request received");
    }

    @Test
    void threeSentinelsAgreeAndTheirStateOutlivesARestart() throws Exception {
        startServers(2);
        startSentinels(Maker.VEDETTE, 3, 2);
        awaitDiscovery();
        Node master = killTheMasterAndSeeItReplaced();
        int port = deployed.getFirst().port();
        assertEquals(
                "OK 3 usable Sentinels. Quorum and failover authorization can be reached",
                sentinel(port, "CKQUORUM", MASTER).toString());
        String id = sentinel(port, "MYID").toString();
        String epoch = masterField(port, "config-epoch");

        undeploy(deployed.getFirst());
        // The process of a concurrent test holds a copy of the listening socket while it starts.
        Eventually.holds("the port is closed", () -> Ports.assertClosed(port));
        deploy(directory.resolve("sentinel0/node.conf"));

        assertEquals(master.port(), masterPortAt(port));
        assertEquals(id, sentinel(port, "MYID").toString());
        assertEquals(epoch, masterField(port, "config-epoch"));
        assertEquals("2", masterField(port, "num-slaves"));
        assertEquals("2", masterField(port, "num-other-sentinels"));
    }

    @Test
    void threeSentinelsAgreeAcrossTwoHazelcastMembers(VertxTestContext test) throws Exception {
        startServers(2);
        // The leader needs every vote, so some must come from the other member.
        startSentinels(Maker.VEDETTE, 3, 3);
        Path clusterXml = Checkout.clusterConfig(directory, "sentinel-verticles");
        startMember(clusterXml, deployed.subList(0, 1));
        HazelcastInstance second = startMember(clusterXml, deployed.subList(1, 3));
        assertEquals(2, second.getCluster().getMembers().size());
        MemberBus bus = MemberBus.of(members.getLast());
        List<BallotCast> ballots = new CopyOnWriteArrayList<>();
        Promise<MasterSwitched> announcement = Promise.promise();
        bus.subscribe(BallotCast.ADDRESS, BallotCast.class, ballots::add)
                .known()
                .await();
        bus.subscribe(MasterSwitched.ADDRESS, MasterSwitched.class, announcement::tryComplete)
                .known()
                .await();
        awaitDiscovery();

        Node master = killTheMasterAndSeeItReplaced();

        MasterSwitched switched = announcement.future().await();
        assertEquals(master.port(), switched.port());
        for (int port : sentinels.keySet()) {
            BallotCast ballot = new BallotCast(
                    MASTER, switched.epoch(), sentinel(port, "MYID").toString(), switched.sentinelId());
            Eventually.holds(ballot + " is on the bus and in the map", () -> {
                assertTrue(ballots.contains(ballot), ballots::toString);
                assertEquals(ballot.leader(), second.getMap(BallotCast.MAP).get(ballot.key()));
            });
        }
        String remote = new NodeAddresses("127.0.0.1:" + deployed.getFirst().port()).command();
        NodeCommand query = new NodeCommand(List.of("SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER), "", "");
        bus.ask(remote, query, Eventually.LIMIT.toMillis()).onComplete(test.succeeding(reply -> {
            assertTrue(reply.toString().endsWith("\r\n" + master.port() + "\r\n"), reply::toString);
            test.completeNow();
        }));
    }

    @Test
    void aHostNameInABusAnnouncementIsResolved() throws Exception {
        startServers(1);
        startSentinels(Maker.VEDETTE, 2, 2, "sentinel resolve-hostnames yes");
        startMember(Checkout.clusterConfig(directory, "sentinel-host-names"), deployed.subList(0, 1));
        awaitDiscovery();
        int observer = deployed.getFirst().port();
        int promoted = servers.getLast().port();
        String leader = sentinel(deployed.getLast().port(), "MYID").toString();
        TestClient.text(promoted, "REPLICAOF", "NO", "ONE");

        Eventually.equal("the announced master", promoted, () -> {
            MemberBus.of(members.getFirst())
                    .publish(MasterSwitched.ADDRESS, new MasterSwitched(MASTER, 1, leader, "localhost", promoted));
            return masterPortAt(observer);
        });

        assertEquals("1", masterField(observer, "num-slaves"), "only the old master is a replica");
        assertEquals("127.0.0.1", masterField(observer, "ip"));
    }

    @Test
    void joiningTheBusIsRetriedAfterATimeout() throws Exception {
        startServers(1);
        startSentinels(Maker.VEDETTE, 1, 1);
        HazelcastInstance hazelcast = startMember(Checkout.clusterConfig(directory, "sentinel-timeout"), List.of());
        AtomicBoolean timedOut = new AtomicBoolean();
        HazelcastInstance unreliable = (HazelcastInstance) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HazelcastInstance.class}, (_, method, arguments) -> {
                    if (method.getName().equals("getMap") && !timedOut.getAndSet(true)) {
                        throw new OperationTimeoutException();
                    }
                    return method.invoke(hazelcast, arguments);
                });
        Promise<NodeStatus> status = Promise.promise();
        MemberBus.of(members.getFirst()).subscribe(NodeStatus.ADDRESS, NodeStatus.class, status::tryComplete);

        deployed.getFirst().verticle().join(members.getFirst(), unreliable).await();

        assertTrue(timedOut.get());
        assertEquals(
                "127.0.0.1:" + deployed.getFirst().port(),
                status.future().await(1, TimeUnit.MINUTES).node());
    }

    @Test
    void aDeadSentinelDoesNotPreventTheNextFailover() throws Exception {
        startServers(2);
        startSentinels(Maker.VEDETTE, 3, 2);
        awaitDiscovery();
        undeploy(deployed.getLast());

        killTheMasterAndSeeItReplaced();
    }

    @Test
    void aMinorityDoesNothing() throws Exception {
        startServers(1);
        startSentinels(Maker.VEDETTE, 3, 1);
        awaitDiscovery();
        undeploy(deployed.getLast());
        undeploy(deployed.getLast());

        servers.getFirst().signal("KILL");

        DeployedSentinel left = deployed.getFirst();
        left.log().await("+try-failover master");
        left.log().await("-failover-abort-not-elected master");
        assertEquals(servers.getFirst().port(), masterPortAt(left.port()));
        assertEquals("slave", servers.getLast().info("replication", "role"));
    }

    @Test
    void aKilledMasterIsReplacedLongBeforeDownAfterWhereHintsCount() throws Exception {
        startServers(2);
        startSentinels(
                Maker.VEDETTE,
                3,
                2,
                "sentinel down-after-milliseconds " + MASTER + " 120000",
                "sentinel down-after-hint-milliseconds " + MASTER + " 500");
        awaitDiscovery();
        for (int port : sentinels.keySet()) {
            assertEquals("120000", masterField(port, "down-after-milliseconds"));
            assertEquals("500", masterField(port, "down-after-hint-milliseconds"));
        }

        servers.getFirst().signal("KILL");

        assertTimeout(Duration.ofSeconds(60), this::awaitNewMaster);
    }

    @Test
    void aPlannedFailoverLosesNothing() throws Exception {
        startServers(2);
        startSentinels(Maker.VEDETTE, 3, 2);
        awaitDiscovery();

        requestFailover(1);

        awaitReplicasOf(awaitNewMaster());
        deployed.get(1).log().await("+failover-end master");
    }

    @Test
    void realSentinelsAndOursAreOneGroup() throws Exception {
        startServers(2);
        startSentinels(Maker.REDIS, 1, 2);
        startSentinels(Maker.VEDETTE, 2, 2);
        awaitDiscovery();
        assertSameReplies();

        killTheMasterAndSeeItReplaced();

        assertSameReplies();
    }

    @Test
    void oursIsElectedByRealOnes() throws Exception {
        startServers(2);
        startSentinels(Maker.REDIS, 2, 2);
        startSentinels(Maker.VEDETTE, 1, 2);
        awaitDiscovery();

        // Only Vedette's sentinel gets the command, so it leads, and the Redis sentinels adopt its result.
        requestFailover(0);

        awaitNewMaster();
    }

    /** Compares field names, nodes and settings, but not measured values. Unlike Vert.x, TestClient keeps the fields' order. */
    private void assertSameReplies() {
        awaitSame(
                "the master's fields",
                port -> List.copyOf(
                        TestClient.fields(port, "SENTINEL", "MASTER", MASTER).keySet()));
        for (String field : List.of(
                "name", "ip", "port", "flags", "role-reported", "config-epoch", "num-slaves", "quorum", "runid")) {
            awaitSame(field, port -> masterField(port, field));
        }
        for (String kind : List.of("REPLICAS", "SLAVES")) {
            for (String field : List.of("name", "runid", "master-host", "master-port", "slave-priority")) {
                awaitSame(field + " of " + kind, port -> ofEach(port, kind, node -> String.valueOf(node.get(field))));
            }
        }
        for (String kind : List.of("REPLICAS", "SLAVES", "SENTINELS")) {
            awaitSame("the fields of " + kind, port -> ofEach(port, kind, node -> List.copyOf(node.keySet())));
        }
    }

    private void awaitSame(String subject, IntFunction<Object> query) {
        int redis = redisSentinels.getFirst().port();
        int vedette = deployed.getFirst().port();
        Eventually.holds("both agree on " + subject, () -> assertEquals(query.apply(redis), query.apply(vedette)));
    }

    private static Set<Object> ofEach(int port, String kind, Function<Map<String, String>, Object> part) {
        return TestClient.fieldsOfEach(port, "SENTINEL", kind, MASTER).stream()
                .map(part)
                .collect(Collectors.toSet());
    }
}
