package dev.vedette.tools.transfer.deployment;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.SearchIndexes;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.tools.transfer.report.ShellCommand;
import dev.vedette.wire.resp.Reply;
import java.util.List;

/** A deployment, given by a master or by any node of a cluster. */
public record Side(NodeConnections nodes, NodeAddress seed, CredentialOptions access) {

    /** Adds the search indexes of these nodes. Throws for a transient error. */
    public SearchIndexes addIndexes(List<Member> masters, SearchIndexes indexes) throws ToolException {
        for (Member master : masters) {
            indexes.add(command -> query(master.address(), List.of(command)));
        }
        return indexes;
    }

    /** Sends a command with one byte per char. Throws for a transient error, and returns any other. */
    public Reply query(NodeAddress node, List<String> command) throws ToolException {
        Reply reply =
                nodes.pipeline(node, List.<byte[][]>of(ByteText.bytes(command))).getFirst();
        if (reply instanceof Reply.Error(String error) && Retries.isTransient(error)) {
            throw NodeConnections.refusal(node, command.getFirst(), error);
        }
        return reply;
    }

    /** Returns a shell command that sends this command to one of the nodes. It contains no password. */
    public String cli(NodeAddress node, String... command) {
        return ShellCommand.of("cli", ShellCommand.address(node), access, List.of(command));
    }
}
