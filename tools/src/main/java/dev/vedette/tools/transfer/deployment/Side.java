package dev.vedette.tools.transfer.deployment;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.CredentialOptions;
import dev.vedette.tools.backup.ErrorKind;
import dev.vedette.tools.backup.SearchIndexes;
import dev.vedette.tools.backup.ShellWords;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.Member;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A deployment, given by a master or by any node of a cluster. */
public record Side(NodeConnections nodes, NodeAddress seed, CredentialOptions access) {

    /** Adds the search indexes of these nodes. Waits for a node that is temporarily unavailable. */
    public SearchIndexes addIndexes(List<Member> masters, SearchIndexes indexes) throws ToolException {
        for (Member master : masters) {
            indexes.add(command -> nodes.queryIfAllowed(master.address(), command));
        }
        return indexes;
    }

    /** Sends a command with one byte per char. Throws for a transient error, and returns any other. */
    public Reply query(NodeAddress node, List<String> command) throws ToolException {
        Reply reply =
                nodes.pipeline(node, List.<byte[][]>of(ByteText.bytes(command))).getFirst();
        if (reply instanceof Reply.Error(String error) && (Retries.isTransient(error) || ErrorKind.mayPass(error))) {
            throw NodeConnections.refusal(node, command.getFirst(), error);
        }
        return reply;
    }

    /** Returns a shell command that sends this command to one of the nodes. */
    public String cli(NodeAddress node, String... command) {
        return shellCommand("cli", addressOptions(node), List.of(command));
    }

    /** Returns a shell command for a tool with the connection options of {@code vedette backup}. It contains no password. */
    public String shellCommand(String tool, String address, List<String> arguments) {
        String environment = access.wouldInheritForeignPassword() ? "REDISCLI_AUTH= " : "";
        String words = Stream.concat(access.arguments().stream(), arguments.stream())
                .map(ShellWords::quote)
                .collect(Collectors.joining(" "));
        return environment + ShellWords.program(tool) + address + " " + words;
    }

    /** Returns the options that select the node. */
    public static String addressOptions(NodeAddress node) {
        return node.port() == NodeAddress.UNIX_SOCKET
                ? "-s " + ShellWords.quote(Path.of(node.host()))
                : "-h " + ShellWords.quote(node.host()) + " -p " + node.port();
    }
}
