package dev.vedette.tools.transfer.deployment;

import dev.vedette.client.Endpoint;
import dev.vedette.client.topology.Member;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ErrorKind;
import dev.vedette.tools.command.ShellWords;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import dev.vedette.tools.connection.Environment;
import dev.vedette.tools.connection.SearchIndexes;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.wire.resp.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A deployment, given by a master or by any node of a cluster. */
public record Side(ServerConnections nodes, Endpoint seed, CredentialOptions access) {

    /** Adds the search indexes of these servers. Waits for a server that is temporarily unavailable. */
    public SearchIndexes addIndexes(List<Member> masters, SearchIndexes indexes) throws ToolException {
        for (Member master : masters) {
            indexes.add(command -> nodes.queryIfAllowed(master.address(), command));
        }
        return indexes;
    }

    /** Sends a command with one byte per char. Throws for a transient error, and returns any other. */
    public Reply query(Endpoint server, List<String> command) throws ToolException {
        Reply reply = nodes.pipeline(server, List.<byte[][]>of(ByteText.bytes(command)))
                .getFirst();
        if (reply instanceof Reply.Error(String error) && (Retries.isTransient(error) || ErrorKind.mayPass(error))) {
            throw ServerConnections.refusal(server, command.getFirst(), error);
        }
        return reply;
    }

    /** Returns a shell command that sends this command to one of the servers. */
    public String cli(Endpoint server, String... command) {
        return shellCommand("cli", addressOptions(server), List.of(command));
    }

    /** Returns a shell command for a tool with the connection options of {@code vedette backup}. It contains no password. */
    public String shellCommand(String tool, String address, List<String> arguments) {
        String environment = access.shellAssignments(Environment.ofProcess());
        String words = Stream.concat(access.arguments().stream(), arguments.stream())
                .map(ShellWords::quote)
                .collect(Collectors.joining(" "));
        return environment + ShellWords.program(tool) + address + " " + words;
    }

    /** Returns the options that select the server. */
    public static String addressOptions(Endpoint server) {
        return server instanceof Endpoint.Unix(Path socket)
                ? "-s " + ShellWords.quote(socket)
                : "-h " + ShellWords.quote(server.host()) + " -p " + server.port();
    }
}
