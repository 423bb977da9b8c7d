package dev.vedette.tools.servers;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.info.InfoFields;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.connection.SaveWatch;
import dev.vedette.tools.snapshot.SnapshotDownload;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Shard;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends commands to servers over cached connections, and turns failures into messages that name the server. One thread. */
public final class ServerConnections implements AutoCloseable {

    public static final String WAITING = "Waiting: ";

    private static final long POLL_MILLIS = 50;

    /** A condition that is polled. */
    @FunctionalInterface
    public interface Condition {
        /** Returns null if the condition holds, or else what is still missing. */
        @Nullable
        String missing() throws ToolException;
    }

    private final Connector connector;
    private final boolean ownsConnector;
    private final long replyMillisMax;
    private final PrintWriter out;
    private final Map<Endpoint, BlockingConnection> connections = new HashMap<>();

    /** @param out receives the reasons for long waits */
    public ServerConnections(CredentialOptions access, PrintWriter out) throws ToolException {
        this(new Connector(access), out);
    }

    /** Takes ownership of the connector. */
    public ServerConnections(Connector connector, PrintWriter out) {
        this(connector, true, Long.MAX_VALUE, out);
    }

    private ServerConnections(Connector connector, boolean ownsConnector, long replyMillisMax, PrintWriter out) {
        this.connector = connector;
        this.ownsConnector = ownsConnector;
        this.replyMillisMax = replyMillisMax;
        this.out = out;
    }

    /** Returns separate connections for another thread. They close with these at the latest. Thread-safe. */
    public ServerConnections fork() {
        return fork(replyMillisMax);
    }

    /** Like {@link #fork()}, but gives up on an unresponsive server after this time at the latest. */
    public ServerConnections fork(long timeoutMillis) {
        return new ServerConnections(connector, false, timeoutMillis, out);
    }

    public Connector connector() {
        return connector;
    }

    /** Opens a connection that the caller owns. Thread-safe. */
    public BlockingConnection open(Endpoint node) throws ToolException {
        return connector.open(node, replyMillisMax);
    }

    /** Like {@link #open}, for PSYNC and SYNC. */
    public RawConnection openForSync(Endpoint node) throws ToolException {
        return connector.openForSync(node);
    }

    /** Writes the server's snapshot to a new file, as {@link SnapshotDownload#to} does. Thread-safe. */
    public SnapshotDownload download(Endpoint node, Path file) throws IOException, ToolException {
        try (RawConnection server = openForSync(node)) {
            return SnapshotDownload.to(file, server, saveWatch(node));
        }
    }

    /** Returns a watch for a snapshot from this server. Thread-safe. */
    public SaveWatch saveWatch(Endpoint node) {
        return connector.saveWatch(node, out);
    }

    /** Returns the reply, which may be an error. */
    public Reply send(Endpoint node, String... command) throws ToolException {
        return pipeline(node, List.<byte[][]>of(utf8(command))).getFirst();
    }

    /** Returns a probe for commands that the server may lack or forbid. The caller closes it. */
    public Probe probe(Endpoint node) {
        return new Probe(connector, node, replyMillisMax);
    }

    /** Sends a repeatable command with one byte per char. Returns an error only if the command is not available. */
    public Reply queryIfAllowed(Endpoint node, String... command) throws ToolException {
        try (Probe probe = probe(node)) {
            return probe.query(List.of(command));
        }
    }

    public static byte[][] utf8(String... command) {
        return Stream.of(command)
                .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }

    /** Sends commands and returns their replies, which may be errors. */
    public List<Reply> pipeline(Endpoint node, List<byte[][]> commands) throws ToolException {
        BlockingConnection connection = connections.get(node);
        // A server closes a connection that is idle for longer than its timeout.
        if (connection == null || !connection.isOpen()) {
            connection = open(node);
            connections.put(node, connection);
        }
        try {
            connection.send(commands);
            List<Reply> replies = new ArrayList<>();
            while (replies.size() < commands.size()) {
                replies.add(connection.reply());
            }
            return replies;
        } catch (IOException failure) {
            connections.remove(node);
            connection.close();
            throw ToolException.failed(node + ": " + failure.getMessage());
        }
    }

    /** Returns the reply, and throws if it is an error. */
    public Reply call(Endpoint node, String... command) throws ToolException {
        String name = command[0].equals("CLUSTER") ? "CLUSTER " + command[1] : command[0];
        return checked(node, name, send(node, command));
    }

    public static Reply checked(Endpoint node, String command, Reply reply) throws ToolException {
        if (reply instanceof Reply.Error(String error)) {
            throw refusal(node, command, error);
        }
        return reply;
    }

    public static ToolException refusal(Endpoint node, String command, String error) {
        String advice = ErrorKind.of(error) == ErrorKind.LOGIN ? " " + ErrorKind.LOGIN_ADVICE : "";
        return ToolException.ofReply(node + " refused " + command + ": " + error + advice, error);
    }

    public String text(Endpoint node, String... command) throws ToolException {
        return String.valueOf(call(node, command).text());
    }

    public InfoFields info(Endpoint node) throws ToolException {
        return InfoFields.parse(text(node, "INFO"));
    }

    /** Counts the keys of these slots, including those that a migration hides. */
    public long keysIn(Endpoint node, SlotSet slots) throws ToolException {
        List<byte[][]> commands = slots.bits().stream()
                .mapToObj(slot -> utf8("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                .toList();
        long keys = 0;
        for (Reply reply : pipeline(node, commands)) {
            keys += checked(node, "CLUSTER COUNTKEYSINSLOT", reply) instanceof Reply.Int(long count) ? count : 0;
        }
        return keys;
    }

    /** Returns the replicas of this master that the map or the sentinels list, whether or not they are connected. */
    public List<Endpoint> knownReplicas(Member master) throws ToolException {
        Optional<ClusterMap> map =
                parseMap(queryIfAllowed(master.address(), "CONTROL", "MAP")).filter(found -> !found.released());
        Shard shard = map.map(found -> found.sharded() ? found.shardOf(master.id()) : found.onlyShard())
                .orElse(null);
        if (shard != null) {
            return map.orElseThrow().replicasOf(shard).stream()
                    .<Endpoint>map(node -> Endpoint.of(
                            node.endpoint().host(),
                            node.endpoint().portFor(connector.access().usesTls())))
                    .toList();
        }
        return connector.monitoredReplicas().stream()
                .<Endpoint>map(SentinelEntry::address)
                .toList();
    }

    public boolean isInClusterMode(Endpoint node) throws ToolException {
        return info(node).number("cluster_enabled", 0) == 1;
    }

    public boolean isClusterUp(Endpoint node) throws ToolException {
        return text(node, "CLUSTER", "INFO").contains("cluster_state:ok");
    }

    /** Returns the server's map. Redis and Valkey have none. */
    public Optional<ClusterMap> map(Endpoint node) throws ToolException {
        return parseMap(send(node, "CONTROL", "MAP"));
    }

    /** Parses the reply to CONTROL MAP, which may be an error. */
    public static Optional<ClusterMap> parseMap(Reply reply) {
        return reply instanceof Reply.Bulk map
                ? Optional.of(MapJson.read(String.valueOf(map.text()), ClusterMap.class))
                : Optional.empty();
    }

    /** Returns the cluster as this node sees it. */
    public Layout layout(Endpoint node) throws ToolException {
        Reply reply = send(node, "CLUSTER", "NODES");
        if (reply instanceof Reply.Error(String error)
                && ErrorKind.of(error) == ErrorKind.REFUSAL
                && send(node, "INFO", "cluster") instanceof Reply.Bulk info
                && InfoFields.parse(String.valueOf(info.text())).number("cluster_enabled", -1) == 0) {
            throw ToolException.refused(node + " is not in cluster mode; start it with 'cluster-enabled yes'");
        }
        try {
            return Layout.parse(
                    String.valueOf(checked(node, "CLUSTER NODES", reply).text()), node);
        } catch (IllegalArgumentException malformed) {
            throw ToolException.failed(node + " sent an invalid reply to CLUSTER NODES: " + malformed.getMessage());
        }
    }

    /** Returns the cluster as the first reachable one of its known members sees it now. */
    public Layout refresh(Layout known) throws ToolException {
        try {
            return layout(known.self().address());
        } catch (ToolException first) {
            for (Member member : known.members()) {
                try {
                    Layout seen = layout(member.address());
                    if (seen.byId(known.self().id()) != null) {
                        return seen;
                    }
                } catch (ToolException alsoUnreachable) {
                    first.addSuppressed(alsoUnreachable);
                }
            }
            throw first;
        }
    }

    /** Polls until the condition holds. An unreachable server counts as not yet. Throws if the reason stays the same for the timeout. */
    public void await(Condition condition) throws ToolException {
        Patience patience = patience();
        while (true) {
            String missing;
            try {
                missing = condition.missing();
            } catch (ToolException failure) {
                missing = failure.getMessage();
            }
            if (missing == null) {
                return;
            }
            patience.observe(missing);
            if (patience.isExhausted()) {
                throw ToolException.failed(
                        "gave up after " + connector.access().timeoutSeconds() + " s without progress: " + missing);
            }
            if (patience.shouldReport()) {
                out.println(WAITING + missing);
                out.flush();
            }
            pause(POLL_MILLIS);
        }
    }

    public Patience patience() {
        return new Patience(Duration.ofSeconds(connector.access().timeoutSeconds()), System::nanoTime);
    }

    /** Sends a repeatable change of the map until the voters commit or refuse it. */
    public void commit(Endpoint node, String... command) throws ToolException {
        AtomicReference<Reply> reply = new AtomicReference<>();
        await(() -> {
            reply.set(send(node, command));
            return reply.get() instanceof Reply.Error(String error) && ErrorKind.mayPass(error)
                    ? node + " has not completed " + String.join(" ", command) + ": " + error
                    : null;
        });
        checked(node, command[0] + " " + command[1], Objects.requireNonNull(reply.get()));
    }

    /** Returns the value of a directive, or an empty string if the server does not reveal it. */
    public String setting(Endpoint node, String directive) throws ToolException {
        return queryIfAllowed(node, "CONFIG", "GET", directive).fields().getOrDefault(directive, "");
    }

    /** Returns the number of keys by database name, such as {@code db0}. */
    public static Map<String, Long> keysByDatabase(InfoFields info) {
        Map<String, Long> keys = new TreeMap<>();
        info.sections().values().stream()
                .flatMap(section -> section.keySet().stream())
                .filter(field -> field.matches("db[0-9]+"))
                .forEach(field -> keys.put(
                        field,
                        InfoFields.whole(InfoFields.parts(info.text(field)).getOrDefault("keys", ""), 0)));
        return keys;
    }

    /**
     * Waits between two polls.
     *
     * @throws java.util.concurrent.CancellationException if the thread is interrupted. This ends any loop that retries after a failure.
     */
    public void pause(long millis) {
        connector.pause(millis);
    }

    /** Returns the command followed by the first and last slot of each range. */
    public static String[] withRanges(SlotSet slots, String... command) {
        return Stream.concat(
                        Stream.of(command),
                        slots.ranges().stream()
                                .flatMap(range -> Stream.of(range.first(), range.last()))
                                .map(String::valueOf))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        if (ownsConnector) {
            connector.close();
        } else {
            connections.values().forEach(BlockingConnection::close);
        }
    }
}
