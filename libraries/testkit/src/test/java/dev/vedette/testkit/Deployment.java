package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers and sentinels of one test, in any mode. Each {@code start} method starts its nodes in parallel and waits
 * until they serve. Its servers have no save points and no sync delay, and allow DEBUG, unless the given directives
 * differ. Each {@code with} method applies to the nodes that are added later. The nodes run in the current {@link Environment}.
 */
public final class Deployment implements AutoCloseable {

    public enum Mode {
        CLASSIC,
        QUORUM,
        CLUSTER,
        CLUSTER_WITHOUT_QUORUM
    }

    /** The name under which the sentinels monitor the master. */
    public static final String MASTER = "mymaster";

    private static final List<String> SERVER_DEFAULTS =
            List.of("save \"\"", "enable-debug-command local", "repl-diskless-sync-delay 0");

    private final Path directory;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<Node, Integer> tlsPorts = new ConcurrentHashMap<>();
    private final List<Node> bystanders = new ArrayList<>();
    private int added;
    private Mode mode = Mode.CLASSIC;
    private Maker maker = Maker.VEDETTE;
    private @Nullable Peer peer;
    private @Nullable Runner runner;
    private @Nullable Certificates certificates;
    private String[] arguments = {};

    /** By default, each node is a process of Vedette. It gets a subdirectory of {@code directory}. */
    public Deployment(Path directory) {
        this.directory = directory;
    }

    public Deployment withMaker(Maker newMaker) {
        maker = newMaker;
        peer = null;
        return this;
    }

    /** Selects a version of Redis or Valkey, or Vedette for null. */
    public Deployment withPeer(@Nullable Peer newPeer) {
        maker = newPeer == null ? Maker.VEDETTE : Maker.REDIS;
        peer = newPeer;
        return this;
    }

    /** Selects the runner of Vedette's nodes, or processes for null. */
    public Deployment withRunner(@Nullable Runner newRunner) {
        runner = newRunner;
        return this;
    }

    /** Makes nodes announce a TLS port, with the certificate "node". The test can still use their plain ports. */
    public Deployment withTls(@Nullable Certificates issued) {
        certificates = issued;
        return this;
    }

    /** Sets the command-line arguments of a node's first start. */
    public Deployment withArguments(String... newArguments) {
        arguments = newArguments;
        return this;
    }

    /** Adds a node that has only these directives, and does not start it. */
    public Node add(Node.Kind kind, String... config) throws IOException {
        Node node = new Node(maker, kind, directory.resolve("node" + added++), Ports.reserve());
        node.runWith(runner, peer);
        configure(node, List.of(config));
        nodes.add(node);
        return node;
    }

    /** Like {@link Node#configure}, with the node's TLS directives. */
    public void configure(Node node, List<String> config) throws IOException {
        List<String> lines = new ArrayList<>();
        if (certificates != null) {
            lines.addAll(certificates.directives("node"));
            lines.add("tls-port " + tlsPorts.computeIfAbsent(node, _ -> Ports.reserve()));
            lines.add("tls-replication yes");
        }
        lines.addAll(config);
        node.configure(lines);
    }

    /** Removes a node, which the caller must then close. */
    public void remove(Node node) {
        nodes.remove(node);
    }

    /** Starts a master and two replicas, with three sentinels or as one shard, and waits until they are healthy. */
    public void start(Mode newMode, String... config) throws IOException {
        mode = newMode;
        String[] lines = hasWriteQuorum() ? join(List.of("write-quorum majority"), config) : config;
        if (isCluster()) {
            List<String> addresses =
                    startClusterNodes(3, lines).stream().map(Node::address).toList();
            Program.bin("vedette", "cluster", "create", "--replicas", 2, addresses)
                    .output();
        } else {
            startGroup(2, lines);
            startSentinels(3, 2);
        }
        awaitHealthy();
    }

    /** Starts a node that has only these directives. */
    public Node start(Node.Kind kind, String... config) throws IOException {
        return start(1, kind, () -> config).getFirst();
    }

    private List<Node> start(int count, Node.Kind kind, Supplier<String[]> config) throws IOException {
        List<Node> started = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            started.add(add(kind, config.get()));
            started.getLast().start(arguments);
        }
        started.forEach(Node::awaitServing);
        return started;
    }

    public Node startServer(String... config) throws IOException {
        return start(Node.Kind.SERVER, join(SERVER_DEFAULTS, config));
    }

    /** Starts a master and its replicas, waits for their links, and returns the master. */
    public Node startGroup(int replicas, String... config) throws IOException {
        Node master = startServer(config);
        String[] following = join(List.of(config), "replicaof " + master.host() + " " + announcedPort(master));
        start(replicas, Node.Kind.SERVER, () -> join(SERVER_DEFAULTS, following))
                .forEach(Node::awaitUp);
        return master;
    }

    /** Starts sentinels that monitor the first server. */
    public List<Node> startSentinels(int count, int quorum, String... config) throws IOException {
        String monitor =
                "sentinel monitor %s %s %d %d".formatted(MASTER, first().host(), announcedPort(first()), quorum);
        return start(count, Node.Kind.SENTINEL, () -> join(List.of(monitor), config));
    }

    /** Starts cluster-mode servers that do not know each other. */
    public List<Node> startClusterNodes(int count, String... config) throws IOException {
        List<String> shared = List.of(join(SERVER_DEFAULTS, config));
        List<Node> started = start(
                count, Node.Kind.SERVER, () -> join(shared, "cluster-enabled yes", "cluster-port " + Ports.reserve()));
        // A node may reply to PING before its cluster port is open.
        started.forEach(node -> node.awaitLog("Ready to accept connections"));
        return started;
    }

    private static String[] join(List<String> lines, String... more) {
        return Stream.concat(lines.stream(), Stream.of(more)).toArray(String[]::new);
    }

    public boolean isCluster() {
        return mode == Mode.CLUSTER || mode == Mode.CLUSTER_WITHOUT_QUORUM;
    }

    public boolean hasWriteQuorum() {
        return mode == Mode.QUORUM || mode == Mode.CLUSTER;
    }

    /** Returns the ports at which clients look up the master. */
    public List<Integer> seedPorts() {
        return (isCluster() ? servers() : sentinels())
                .stream().map(this::announcedPort).toList();
    }

    /** Returns the servers, then the sentinels. */
    public List<Node> nodes() {
        return Stream.concat(servers().stream(), sentinels().stream()).toList();
    }

    public List<Node> servers() {
        return nodes.stream().filter(node -> node.kind() == Node.Kind.SERVER).toList();
    }

    public List<Node> sentinels() {
        return nodes.stream().filter(node -> node.kind() == Node.Kind.SENTINEL).toList();
    }

    /** Returns the first server, which is a group's initial master. */
    public Node first() {
        return servers().getFirst();
    }

    public List<Node> serversExcept(Node server) {
        return servers().stream().filter(other -> !other.equals(server)).toList();
    }

    /** Returns the port that clients and the other nodes use. */
    public int announcedPort(Node node) {
        return tlsPorts.getOrDefault(node, node.port());
    }

    /** Returns those of the servers that have the master role. */
    public static List<Node> mastersAmong(List<Node> servers) {
        return servers.stream()
                .filter(server -> "master"
                        .equals(TestClient.info(server.port(), "replication").get("role")))
                .toList();
    }

    /** Waits until exactly one server has the master role, and returns it. */
    public Node master() {
        return Eventually.match("one master", () -> mastersAmong(servers()), masters -> masters.size() == 1)
                .getFirst();
    }

    public List<Node> replicas() {
        return serversExcept(master());
    }

    /** Returns the server that all running sentinels name, or fails an assertion while they disagree. */
    public Node announcedMaster() {
        List<String> ports = sentinels().stream()
                .filter(Node::isAlive)
                .map(sentinel -> TestClient.list(sentinel.port(), "SENTINEL", "GET-MASTER-ADDR-BY-NAME", MASTER))
                .map(List::getLast)
                .distinct()
                .toList();
        return servers().stream()
                .filter(server -> ports.equals(List.of("" + announcedPort(server))))
                .findAny()
                .orElseThrow(() -> new AssertionError("the sentinels name the masters " + ports));
    }

    /** Asserts that all other servers follow this master, and that every sentinel knows all nodes. */
    public void assertLedBy(Node master) throws IOException {
        String port = "" + announcedPort(master);
        assertEquals("master", master.info("replication", "role"));
        for (Node replica : serversExcept(master)) {
            assertEquals(port, replica.info("replication", "master_port"));
            assertEquals("up", replica.info("replication", "master_link_status"));
        }
        for (Node sentinel : sentinels()) {
            Map<String, String> view = TestClient.fields(sentinel.port(), "SENTINEL", "MASTER", MASTER);
            assertEquals(port, view.get("port"));
            assertEquals("master", view.get("flags"));
            assertEquals("" + (servers().size() - 1), view.get("num-slaves"));
            assertEquals("" + (sentinels().size() - 1), view.get("num-other-sentinels"));
        }
    }

    /** Waits until all nodes follow one master and, if the mode has them, all copies and voters are ready. */
    public void awaitHealthy() {
        Eventually.holds("the deployment is healthy", () -> {
            Node master = master();
            assertLedBy(master);
            for (Node replica : serversExcept(master)) {
                assertTrue(isCluster()
                        || Files.readString(replica.file("node.conf")).contains(" " + announcedPort(master)));
            }
            if (hasWriteQuorum()) {
                assertEquals("3", master.info("replication", "quorum_in_sync_count"));
            }
            sentinels().forEach(Deployment::assertReplicasProbed);
            seedPorts().forEach(this::assertVoters);
        });
    }

    /** A sentinel lists a replica before it connects to it, but promotes it only after its first reply to INFO. */
    private static void assertReplicasProbed(Node sentinel) {
        TestClient.fieldsOfEach(sentinel.port(), "SENTINEL", "REPLICAS", MASTER)
                .forEach(replica -> assertNotEquals("", replica.get("runid"), replica.toString()));
    }

    private void assertVoters(int port) {
        if (isCluster()) {
            Map<String, String> info = TestClient.info(port, "cluster");
            assertEquals("ok", info.get("cluster_state"));
            assertEquals("3", info.get("cluster_voters"));
        } else if (hasWriteQuorum()) {
            Map<String, String> status = TestClient.fields(port, "SENTINEL", "QUORUM", "STATUS", MASTER);
            assertEquals("3", status.get("voters-reachable"));
        }
    }

    /** Waits until these cluster nodes are up, and are the only ones that each of them knows. */
    public static void awaitAgreement(List<Node> members) {
        for (Node node : members) {
            Eventually.holds(node + " is up", () -> {
                String info = TestClient.text(node.port(), "CLUSTER", "INFO");
                assertTrue(info.contains("cluster_state:ok"), info);
                assertEquals(
                        members.size(),
                        TestClient.text(node.port(), "CLUSTER", "NODES").lines().count());
            });
        }
    }

    /** Starts the disturbances of the current {@link Environment} that would only prolong the start. */
    public void roughen() throws IOException {
        Roughness.begin(nodes.stream()
                .map(node -> new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port()))
                .toList());
        if (Environment.CURRENT == Environment.FROZEN_MEMBER && first().maker() == Maker.VEDETTE) {
            Node frozen = withMaker(Maker.VEDETTE).startServer();
            remove(frozen);
            bystanders.add(frozen);
            frozen.awaitLog("Joined the cluster");
            frozen.signal("STOP");
        }
    }

    /** Changes the failure timeout. Keep it short only while the test waits for a failover, not while JVMs start. */
    public void setFailureTimeout(int millis) {
        setOnSentinels("down-after-milliseconds", millis);
        servers()
                .forEach(
                        server -> TestClient.text(server.port(), "CONFIG", "SET", "cluster-node-timeout", "" + millis));
    }

    public void setOnSentinels(String option, int value) {
        sentinels()
                .forEach(sentinel -> TestClient.text(sentinel.port(), "SENTINEL", "SET", MASTER, option, "" + value));
    }

    /** Kills all nodes. Use it in place of {@link #close} if a node may write to standard error. */
    public void kill() {
        sentinels().forEach(Node::close);
        servers().forEach(Node::close);
        bystanders.forEach(Node::close);
    }

    /** Kills all nodes, and asserts that none has written to standard error. */
    @Override
    public void close() throws IOException {
        kill();
        for (Node node : nodes) {
            assertEquals("", node.standardError(), node.toString());
        }
    }
}
