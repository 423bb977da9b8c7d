package dev.vedette.store.sharding;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.MapRules;
import dev.vedette.topology.Outcome;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A started cluster-mode server in memory. The other nodes exist only in its map. */
public final class ClusterNode {

    public final MemoryServer server;

    public ClusterNode(Path directory, String... configuration) {
        server = new MemoryServer(Stream.concat(
                        Stream.of(
                                "dir \"" + directory + "\"",
                                "port 7000",
                                "cluster-enabled yes",
                                "cluster-announce-ip 10.0.0.1"),
                        Stream.of(configuration))
                .toArray(String[]::new));
        server.store.control.start(null);
    }

    ClusterMap map() {
        return Objects.requireNonNull(server.store.control.map());
    }

    String id() {
        return server.store.control.nodeId();
    }

    public String shardId() {
        return Objects.requireNonNull(map().shardOf(id())).id();
    }

    /** Adds a master whose node id and shard id are both {@code name}. */
    public void join(String name, int port, SlotSet slots) {
        commit(new MapChange.Join(
                new Leader(name, "start", "copy"), new Endpoint("10.0.0.2", port, 0, port + 10_000, ""), name, slots));
    }

    /** Delivers the map that results from a change by another node. */
    public void commit(MapChange change) {
        Outcome outcome = MapRules.apply(map(), change);
        assertNull(outcome.refusal());
        server.store.control.put(outcome.map(), error -> assertNull(error));
    }

    /** Commits this node's proposals, as the voters would. */
    void vote() {
        server.advance(1);
        for (List<MapChange> changes = proposals(); !changes.isEmpty(); changes = proposals()) {
            commit(changes.getFirst());
            server.advance(1);
        }
        server.advance(1);
    }

    private List<MapChange> proposals() {
        return server.store.control.report().proposals();
    }

    /** Runs a command to its end, committing any change that it needs, and returns the reply in short form. */
    public String run(MemoryClient client, String command) {
        Reply reply = client.command(command.split(" "));
        if (reply != null) {
            return show(reply);
        }
        vote();
        server.await(() -> !client.session().isBlocked());
        return show(client.next());
    }

    /** Waits for the state file's writer, which would otherwise race with the removal of the directory. */
    public void awaitSaved() {
        boolean[] saved = {false};
        server.store.control.save(error -> saved[0] = true);
        server.await(() -> saved[0]);
    }

    public static String show(@Nullable Reply reply) {
        return switch (reply) {
            case null -> "(waits)";
            case Reply.Null none -> "nil";
            case Reply.Error error -> error.value();
            case Reply.Int number -> Long.toString(number.value());
            case Reply.Array array ->
                array.values().stream().map(ClusterNode::show).collect(Collectors.joining(" ", "[", "]"));
            default -> String.valueOf(reply.text());
        };
    }

    /** Sends commands that are separated by semicolons, and returns the last reply. */
    public static String send(MemoryClient sender, String commands) {
        Reply reply = null;
        for (String command : commands.split(";", -1)) {
            reply = sender.command(command.split(" "));
        }
        return show(reply);
    }
}
