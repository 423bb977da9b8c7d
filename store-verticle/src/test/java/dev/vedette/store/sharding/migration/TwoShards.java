package dev.vedette.store.sharding.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Two masters in memory on virtual clocks. The test plays the voters and the network. The source owns all slots. */
final class TwoShards {

    final MemoryServer source;
    final MemoryServer target;
    ClusterMap map;

    /** The voters apply only the proposals that pass. */
    Predicate<MapChange> commits = change -> true;
    /** The source's next request is delivered only if it passes. It is named by its step, such as DATA or PUT. */
    Predicate<String> delivers = request -> true;
    /** The nodes to which the voters send maps. */
    final Set<MemoryServer> informed = new HashSet<>();

    private final List<Link> links = new ArrayList<>();

    TwoShards(Path directory, String... configuration) throws IOException {
        source = start(directory, 7000, configuration);
        target = start(directory, 7001, configuration);
        informed.addAll(List.of(source, target));
        map = Objects.requireNonNull(source.store.control.map());
        apply(new MapChange.AddSlots(shardId(source), SlotSet.of(0, SlotSet.SLOTS - 1)));
        QuorumState joining = target.store.control.state();
        apply(new MapChange.Join(joining.self(), joining.endpoint(), "target", SlotSet.EMPTY));
        target.store.control.adopt(map);
        turn();
    }

    private MemoryServer start(Path directory, int port, String... configuration) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "dir \"" + Files.createDirectories(directory.resolve("node-" + port)) + "\"",
                "port " + port,
                "save \"\"",
                "enable-debug-command yes",
                "cluster-enabled yes",
                "cluster-node-timeout 100000000",
                "cluster-announce-ip 10.0.0.1"));
        lines.addAll(List.of(configuration));
        MemoryServer server = new MemoryServer(lines.toArray(String[]::new));
        server.dialer = (node, failed) -> {
            links.add(new Link((node.port() == 7000 ? source : target).client(), failed));
            return links.getLast();
        };
        server.store.control.start(null);
        return server;
    }

    static String id(MemoryServer server) {
        return server.store.control.nodeId();
    }

    String shardId(MemoryServer server) {
        return Objects.requireNonNull(map.shardOf(id(server))).id();
    }

    void apply(MapChange change) {
        Outcome outcome = MapRules.apply(map, change);
        assertNull(outcome.refusal());
        map = outcome.map();
    }

    /** Advances one millisecond, in which maps, proposals, requests and replies are delivered. */
    void turn() {
        for (MemoryServer server : List.of(source, target)) {
            if (informed.contains(server)) {
                server.store.control.put(map, error -> assertNull(error));
            }
            server.advance(1);
            for (MapChange proposal : server.store.control.report().proposals()) {
                if (commits.test(proposal instanceof MapChange.Submit submit ? submit.change() : proposal)) {
                    map = MapRules.apply(map, proposal).map();
                }
            }
        }
        List.copyOf(links).forEach(Link::pump);
    }

    /** Runs both servers until the condition holds. Real time passes only for the snapshot's thread. */
    void await(BooleanSupplier condition) {
        Eventually.equal("the condition", true, () -> {
            for (int i = 0; i < 20 && !condition.getAsBoolean(); i++) {
                turn();
            }
            return condition.getAsBoolean();
        });
    }

    void awaitState(MemoryServer server, String state) {
        await(() -> task(server).getOrDefault("state", "").equals(state));
    }

    /** Returns the fields of the server's newest migration. */
    Map<String, String> task(MemoryServer server) {
        Map<String, String> fields = new LinkedHashMap<>();
        List<Reply> tasks = call(server, "CLUSTER GETSLOTMIGRATIONS").elements();
        List<Reply> pairs = tasks.isEmpty() ? List.of() : tasks.getFirst().elements();
        for (int i = 0; i < pairs.size(); i += 2) {
            fields.put(show(pairs.get(i)), show(pairs.get(i + 1)));
        }
        return fields;
    }

    /** Begins to move all slots to the target. */
    void begin() {
        assertEquals("OK", run(source, "CLUSTER MIGRATESLOTS SLOTSRANGE 0 16383 NODE " + id(target)));
    }

    /** Begins a migration and stops it just before this request. */
    void beginUntil(String request, String state) {
        delivers = next -> !next.equals(request);
        begin();
        awaitState(source, state);
    }

    void complete() {
        delivers = request -> true;
        commits = change -> true;
        awaitState(source, "success");
        awaitState(target, "success");
    }

    void breakLinks() {
        links.stream().filter(link -> !link.closed).toList().forEach(link -> {
            link.close();
            link.failed.accept("the connection was closed");
        });
    }

    /** Runs a command to its end on a new connection. */
    Reply call(MemoryServer server, String command) {
        MemoryClient client = client(server);
        Reply reply = client.command(command.split(" "));
        if (reply == null) {
            await(() -> !client.session().isBlocked());
            reply = client.next();
        }
        client.close();
        return Objects.requireNonNull(reply, command);
    }

    static MemoryClient client(MemoryServer server) {
        MemoryClient client = server.client();
        client.session().trust();
        return client;
    }

    String run(MemoryServer server, String command) {
        return show(call(server, command));
    }

    /** Returns the number of keys, including hidden ones. */
    static long stored(MemoryServer server) {
        return server.store.dataset.keyspace.size();
    }

    /** Waits for the state files' writers, which would otherwise race with the removal of the directory. */
    void awaitSaved() {
        for (MemoryServer server : List.of(source, target)) {
            AtomicBoolean saved = new AtomicBoolean();
            server.store.control.save(error -> saved.set(true));
            server.await(saved::get);
        }
    }

    static String show(@Nullable Reply reply) {
        return switch (reply) {
            case null -> "(waits)";
            case Reply.Null _ -> "nil";
            case Reply.Array array ->
                array.values().stream().map(TwoShards::show).toList().toString();
            default -> String.valueOf(reply.text());
        };
    }

    private final class Link implements PeerLink {
        private final MemoryClient remote;
        private final Consumer<String> failed;
        private final Queue<List<byte[]>> unsent = new ArrayDeque<>();
        private final Queue<Consumer<Reply>> awaited = new ArrayDeque<>();
        private boolean closed;

        Link(MemoryClient remote, Consumer<String> failed) {
            this.remote = remote;
            this.failed = failed;
        }

        @Override
        public void send(Consumer<Reply> replied, byte[]... command) {
            unsent.add(List.of(command));
            awaited.add(replied);
        }

        void pump() {
            List<Reply> replies = new ArrayList<>(remote.all());
            while (!closed && !unsent.isEmpty() && delivers.test(name(unsent.element()))) {
                Reply reply = remote.command(unsent.remove().toArray(byte[][]::new));
                if (reply != null) {
                    replies.add(reply);
                }
            }
            for (Reply reply : replies) {
                if (!closed) {
                    awaited.remove().accept(reply);
                }
            }
        }

        private static String name(List<byte[]> command) {
            return ByteText.of(command.get(command.size() > 3 ? 3 : 1));
        }

        @Override
        public void close() {
            closed = true;
            remote.close();
        }
    }
}
