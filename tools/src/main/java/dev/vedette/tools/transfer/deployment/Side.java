package dev.vedette.tools.transfer.deployment;

import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.report.ShellCommand;
import java.util.List;

/** A deployment, given by a master or by any node of a cluster. */
public record Side(NodeConnections nodes, NodeAddress seed, CredentialOptions access) {

    /** Returns a shell command that sends this command to one of the nodes. It contains no password. */
    public String cli(NodeAddress node, String... command) {
        return ShellCommand.cli(node, access, List.of(command));
    }
}
