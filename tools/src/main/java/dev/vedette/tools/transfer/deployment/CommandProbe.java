package dev.vedette.tools.transfer.deployment;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether a server would accept commands, without running them. */
public final class CommandProbe {

    private CommandProbe() {}

    /** Returns the error with which the server would refuse the command, or null. */
    public static @Nullable String refusal(ServerConnections nodes, Endpoint node, String... command)
            throws ToolException {
        return refusals(nodes, node, List.<byte[][]>of(ServerConnections.utf8(command)))
                .get(0);
    }

    /**
     * Queues the commands in a transaction that is never executed. That applies the ACL, {@code rename-command} and the
     * conditions that block writes. Returns the errors by the command's index; none if the user may not run MULTI.
     */
    public static Map<Integer, String> refusals(ServerConnections nodes, Endpoint node, List<byte[][]> commands)
            throws ToolException {
        Map<Integer, String> errors = new TreeMap<>();
        if (commands.isEmpty()) {
            return errors;
        }
        try (Probe probe = nodes.probe(node)) {
            if (probe.query(List.of("MULTI")).isError()) {
                return errors;
            }
            probe.queueOnly();
            List<Reply> replies = queueAll(nodes, node, commands);
            for (int i = 0; i < commands.size(); i++) {
                Reply reply = i < replies.size()
                        ? replies.get(i)
                        : probe.send(
                                Stream.of(commands.get(i)).map(ByteText::of).toList());
                if (reply instanceof Reply.Error(String error) && !isCausedByTransaction(error)) {
                    errors.put(i, error);
                }
            }
            return errors;
        }
    }

    /** Queues the commands in one round trip. Returns the replies before any temporary error or the end of the connection. */
    private static List<Reply> queueAll(ServerConnections nodes, Endpoint node, List<byte[][]> commands)
            throws ToolException {
        List<Reply> replies = new ArrayList<>();
        // This connection never reconnects, so no command can run outside the transaction.
        try (BlockingConnection server = nodes.open(node)) {
            if (!server.call("MULTI").isError()) {
                server.send(commands);
                while (replies.size() < commands.size()) {
                    Reply reply = server.reply();
                    if (reply instanceof Reply.Error(String error) && ErrorKind.mayPass(error)) {
                        break;
                    }
                    replies.add(reply);
                }
            }
        } catch (IOException closed) {
            // The probe finds the command that ends the connection, or fails if the server is down.
        }
        return replies;
    }

    /** Returns only the {@link #refusals} of commands that the ACL forbids or the server lacks. */
    public static List<String> unavailable(ServerConnections nodes, Endpoint node, List<byte[][]> commands)
            throws ToolException {
        return refusals(nodes, node, commands).values().stream()
                .filter(CommandProbe::isUnavailable)
                .toList();
    }

    /** Returns the error for selecting the database, or null. */
    public static @Nullable String selectRefusal(ServerConnections nodes, Endpoint node, int database)
            throws ToolException {
        return nodes.queryIfAllowed(node, "SELECT", Integer.toString(database)) instanceof Reply.Error(String error)
                ? error
                : null;
    }

    /** Ignores key patterns: a user with such patterns may still be allowed to read every key that exists. */
    public static boolean permitsScan(ServerConnections nodes, Member master) throws ToolException {
        String key = unusedKey(master);
        List<byte[][]> commands = List.of(
                ServerConnections.utf8("SCAN", "0"),
                ServerConnections.utf8("DUMP", key),
                ServerConnections.utf8("PTTL", key));
        return unavailable(nodes, master.address(), commands).stream().allMatch(ErrorKind::isKeyDenial);
    }

    /** See {@link Probe#permitsPsync}. */
    public static boolean permitsPsync(ServerConnections nodes, Endpoint node) throws ToolException {
        try (Probe probe = nodes.probe(node)) {
            return probe.permitsPsync();
        }
    }

    /** See {@link Probe#permitsReplication}. */
    public static boolean permitsReplication(ServerConnections nodes, Endpoint node) throws ToolException {
        // A disconnected replica refuses PSYNC for as long as its master is down. The Check step reports that at once.
        if (nodes.info(node).text("master_link_status").equals("down")) {
            return true;
        }
        try (Probe probe = nodes.probe(node)) {
            return probe.permitsReplication();
        }
    }

    /** Returns whether the error for a well-formed command means that the server forbids or lacks it. */
    public static boolean isUnavailable(String error) {
        return ErrorKind.of(error) == ErrorKind.REFUSAL;
    }

    /** Returns a random key name in one of the master's slots. */
    public static String unusedKey(Member master) {
        return Stream.generate(() -> "vedette-probe-" + UUID.randomUUID())
                .filter(key -> master.slots().contains(HashSlot.of(ByteText.bytes(key))))
                .findFirst()
                .orElseThrow();
    }

    /** A full server queues no command at all, and some commands, such as PSYNC, can never be queued. */
    private static boolean isCausedByTransaction(String error) {
        return error.startsWith("OOM") || error.startsWith("CROSSSLOT") || error.contains("inside a transaction");
    }
}
