package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.backup.Connector;
import dev.vedette.tools.backup.DataComparison;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The access to a deployment that the Verify step needs. */
final class ReadAccess {

    static final String REMEDY = "Grant the permissions %R~* +@read +function|list";

    private static final String KEY = "vedette-probe";
    private static final List<String> ESSENTIAL =
            List.of("SCAN 0 COUNT 1", "DUMP " + KEY, "EXISTS " + KEY, "TYPE " + KEY);

    /** The comparison works with a server that lacks these commands, but not with one that forbids them. */
    private static final List<String> NEWER = List.of("PEXPIRETIME " + KEY, "FUNCTION LIST");

    private ReadAccess() {}

    /**
     * Describes the first read that the node forbids, or returns null. A redirection means that the read is allowed.
     *
     * @param allKeys false to accept a user who is limited to some key patterns
     */
    static @Nullable String refusal(NodeConnections nodes, NodeAddress node, boolean allKeys) throws ToolException {
        for (String command : Stream.concat(ESSENTIAL.stream(), NEWER.stream()).toList()) {
            String[] arguments = command.split(" ", -1);
            if (nodes.send(node, arguments) instanceof Reply.Error(String error)
                    && ((error.startsWith("NOPERM") && (allKeys || error.contains("command")))
                            || (error.startsWith("ERR unknown") && ESSENTIAL.contains(command)))) {
                return node + " refuses " + arguments[0] + " (" + error.strip() + ")";
            }
        }
        return null;
    }

    /**
     * Returns the best comparison that the target permits.
     *
     * @param countsSuffice false if the user has asked for a comparison of the values
     */
    static TargetComparison check(TransferTarget target, boolean countsSuffice, Findings findings)
            throws ToolException {
        NodeConnections nodes = target.side().nodes();
        String refusal = null;
        for (Member master : target.masters()) {
            if (refusal == null && refusal(nodes, master.address(), true) != null) {
                refusal = refusal(nodes, master.address(), mayWriteAnyKey(nodes, master.address()));
            }
        }
        if (refusal == null) {
            return TargetComparison.KEYS;
        }
        for (Member master : target.masters()) {
            if (!CommandProbe.permitsPsync(nodes, master.address())) {
                if (countsSuffice && !nodes.send(master.address(), "DBSIZE").isError()) {
                    findings.warning(
                            refusal + ", so only the numbers of keys can be compared. " + REMEDY + ", or +psync.");
                } else {
                    findings.problem("cannot verify the copy: " + refusal + ". " + REMEDY + ", or +psync");
                }
                return TargetComparison.COUNTS;
            }
        }
        findings.warning(refusal + ", so the comparison needs a snapshot of the target. " + REMEDY + " to avoid that.");
        return TargetComparison.SNAPSHOT;
    }

    /** The ACL is checked before the invalid expiry time, which keeps this SET from writing. */
    private static boolean mayWriteAnyKey(NodeConnections nodes, NodeAddress node) throws ToolException {
        Reply reply = nodes.send(node, "SET", KEY, "", "PX", "0");
        return !CommandProbe.isUnavailable(String.valueOf(reply.text()));
    }

    static DataComparison.Masters masters(TransferTarget target, Connector connector) {
        return new DataComparison.Masters(
                connector,
                target.masters().stream()
                        .collect(Collectors.toMap(master -> master.address().endpoint(), Member::slots)));
    }
}
