package dev.vedette.launcher.shards;

import dev.vedette.info.InfoFields;
import dev.vedette.launcher.backup.AccessOptions;
import dev.vedette.launcher.backup.Connector;
import dev.vedette.launcher.backup.ServerConnection;
import dev.vedette.launcher.backup.ToolException;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespEncoder;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends commands to nodes over cached connections, and turns failures into messages that name the node. One thread. */
final class Nodes implements AutoCloseable {

    private static final long POLL_MILLIS = 50;

    /** A condition that is polled. */
    @FunctionalInterface
    interface Condition {
        /** Returns null if the condition holds, or else what is still missing. */
        @Nullable
        String missing() throws ToolException;
    }

    private final Connector connector;
    private final int timeoutSeconds;
    private final Map<Address, ServerConnection> connections = new HashMap<>();

    Nodes(AccessOptions access) throws ToolException {
        access.validate();
        connector = new Connector(access);
        timeoutSeconds = access.timeoutSeconds();
    }

    /** Opens a connection that the caller owns. Thread-safe. */
    ServerConnection open(Address node) throws ToolException {
        try {
            return connector.open(node.host(), node.port());
        } catch (IOException failure) {
            throw ToolException.failed("cannot connect to " + failure.getMessage());
        }
    }

    /** Returns the reply, which may be an error. */
    Reply send(Address node, String... command) throws ToolException {
        return pipeline(node, RespEncoder.command(command), 1).getFirst();
    }

    /** Sends encoded commands and returns their replies, which may be errors. */
    List<Reply> pipeline(Address node, Buffer commands, int count) throws ToolException {
        ServerConnection connection = connections.get(node);
        if (connection == null) {
            connection = open(node);
            connections.put(node, connection);
        }
        try {
            connection.send(commands);
            List<Reply> replies = new ArrayList<>();
            while (replies.size() < count) {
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
    Reply call(Address node, String... command) throws ToolException {
        String name = command[0].equals("CLUSTER") ? "CLUSTER " + command[1] : command[0];
        return checked(node, name, send(node, command));
    }

    static Reply checked(Address node, String command, Reply reply) throws ToolException {
        if (reply instanceof Reply.Error(String error)) {
            String advice = error.startsWith("NOAUTH") ? " Use --password-file, --password or REDISCLI_AUTH." : "";
            throw ToolException.failed(node + " refused " + command + ": " + error + advice);
        }
        return reply;
    }

    String text(Address node, String... command) throws ToolException {
        return String.valueOf(call(node, command).text());
    }

    long number(Address node, String... command) throws ToolException {
        return InfoFields.whole(text(node, command), 0);
    }

    InfoFields info(Address node) throws ToolException {
        return InfoFields.parse(text(node, "INFO"));
    }

    /** Counts the keys of these slots, including those that a migration hides. */
    long keysIn(Address node, SlotSet slots) throws ToolException {
        Buffer commands = Buffer.buffer();
        slots.bits().stream()
                .forEach(slot -> commands.appendBuffer(
                        RespEncoder.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot))));
        long keys = 0;
        for (Reply reply : pipeline(node, commands, slots.size())) {
            keys += checked(node, "CLUSTER COUNTKEYSINSLOT", reply) instanceof Reply.Int(long count) ? count : 0;
        }
        return keys;
    }

    boolean isInClusterMode(Address node) throws ToolException {
        return info(node).number("cluster_enabled", 0) == 1;
    }

    boolean isClusterUp(Address node) throws ToolException {
        return text(node, "CLUSTER", "INFO").contains("cluster_state:ok");
    }

    /** Returns the node's map. Redis and Valkey have none. */
    Optional<ClusterMap> map(Address node) throws ToolException {
        return send(node, "CONTROL", "MAP") instanceof Reply.Bulk map
                ? Optional.of(MapJson.read(String.valueOf(map.text()), ClusterMap.class))
                : Optional.empty();
    }

    /** Returns the cluster as this node sees it. */
    Layout layout(Address node) throws ToolException {
        Reply reply = send(node, "CLUSTER", "NODES");
        if (reply instanceof Reply.Error(String error) && error.contains("cluster support disabled")) {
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
    Layout refresh(Layout known) throws ToolException {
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

    /** Polls until the condition holds. An unreachable node counts as not yet. Throws after the timeout. */
    void await(Condition condition) throws ToolException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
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
            if (System.nanoTime() - deadline >= 0) {
                throw ToolException.failed("gave up after " + timeoutSeconds + " s: " + missing);
            }
            pause(POLL_MILLIS);
        }
    }

    /** Waits between two polls. */
    void pause(long millis) {
        connector.timer(millis).await();
    }

    /** Converts a reply of alternating names and values. */
    static Map<String, String> fields(Reply pairs) {
        Map<String, String> fields = new HashMap<>();
        List<Reply> elements = pairs.elements();
        for (int i = 0; i + 1 < elements.size(); i += 2) {
            fields.put(
                    String.valueOf(elements.get(i).text()),
                    String.valueOf(elements.get(i + 1).text()));
        }
        return fields;
    }

    /** Returns the command followed by the first and last slot of each range. */
    static String[] withRanges(SlotSet slots, String... command) {
        return Stream.concat(
                        Stream.of(command),
                        slots.ranges().stream()
                                .flatMap(range -> Stream.of(range.first(), range.last()))
                                .map(String::valueOf))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        connector.close();
    }
}
