package dev.vedette.tools.transfer.deployment;

import dev.vedette.client.BlockingConnection;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ScanBackup;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether a node would accept commands, without running them. */
public final class CommandProbe {

    private CommandProbe() {}

    /** Returns the error with which the node would refuse the command, or null. */
    public static @Nullable String refusal(NodeConnections nodes, NodeAddress node, String... command)
            throws ToolException {
        return refusals(nodes, node, List.<byte[][]>of(NodeConnections.utf8(command)))
                .get(0);
    }

    /**
     * Queues the commands in a transaction that is never executed. That applies the ACL, {@code rename-command} and the
     * conditions that block writes. Returns the errors by the command's index; none if the user may not run MULTI.
     */
    public static Map<Integer, String> refusals(NodeConnections nodes, NodeAddress node, List<byte[][]> commands)
            throws ToolException {
        Map<Integer, String> errors = new TreeMap<>();
        if (commands.isEmpty()) {
            return errors;
        }
        // This connection never reconnects, so no command can run outside the transaction.
        try (BlockingConnection server = nodes.open(node)) {
            if (server.call("MULTI") instanceof Reply.Error) {
                return errors;
            }
            server.send(commands);
            for (int i = 0; i < commands.size(); i++) {
                if (server.reply() instanceof Reply.Error(String error) && !isCausedByTransaction(error)) {
                    errors.put(i, error);
                }
            }
            return errors;
        } catch (IOException failure) {
            throw ToolException.failed(node + ": " + failure.getMessage());
        }
    }

    /** Returns only the {@link #refusals} of commands that the ACL forbids or the node lacks. */
    public static List<String> unavailable(NodeConnections nodes, NodeAddress node, List<byte[][]> commands)
            throws ToolException {
        return refusals(nodes, node, commands).values().stream()
                .filter(CommandProbe::isUnavailable)
                .toList();
    }

    /** Returns the error for selecting the database, or null. */
    public static @Nullable String selectRefusal(NodeConnections nodes, NodeAddress node, int database)
            throws ToolException {
        List<byte[][]> commands = List.of(
                NodeConnections.utf8("SELECT", Integer.toString(database)), NodeConnections.utf8("SELECT", "0"));
        return nodes.pipeline(node, commands).getFirst() instanceof Reply.Error(String error) ? error : null;
    }

    /** Ignores key patterns: a user with such patterns may still be allowed to read every key that exists. */
    public static boolean permitsScan(NodeConnections nodes, Member master) throws ToolException {
        String key = unusedKey(master);
        List<byte[][]> commands = List.of(
                NodeConnections.utf8("SCAN", "0"),
                NodeConnections.utf8("DUMP", key),
                NodeConnections.utf8("PTTL", key));
        return unavailable(nodes, master.address(), commands).stream().noneMatch(error -> error.contains("command"));
    }

    /** PSYNC cannot be queued in a transaction. An invalid offset gets it past the ACL without starting a sync. */
    public static boolean permitsPsync(NodeConnections nodes, NodeAddress node) throws ToolException {
        try (RawConnection server = nodes.openForSync(node)) {
            return !ScanBackup.isForbidden(server.call("PSYNC", "?", "probe").text());
        } catch (IOException failure) {
            throw ToolException.failed(node + ": " + failure.getMessage());
        }
    }

    /** Returns false only if the node forbids PSYNC, or the REPLCONF that keeps its stream open. */
    public static boolean permitsReplication(NodeConnections nodes, NodeAddress node) throws ToolException {
        return permitsPsync(nodes, node)
                && !ScanBackup.isForbidden(
                        nodes.send(node, "REPLCONF", "capa", "eof").text());
    }

    /** Returns whether the error means that the ACL forbids the command, or that the server lacks it. */
    public static boolean isUnavailable(String error) {
        return error.startsWith("NOPERM") || error.startsWith("ERR unknown");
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
