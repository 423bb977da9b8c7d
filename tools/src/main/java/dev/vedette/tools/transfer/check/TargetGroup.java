package dev.vedette.tools.transfer.check;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The group of nodes that a transfer writes to, whose users and directives it can change. */
public record TargetGroup(ServerConnections nodes, ClusterMap map, Group group) {

    /** Returns null unless the server belongs to a group of nodes, and shows its map. */
    public static @Nullable TargetGroup of(ServerConnections nodes, Endpoint server) throws ToolException {
        ClusterMap map = ServerConnections.parseMap(nodes.queryIfAllowed(server, "CONTROL", "MAP"))
                .orElse(null);
        Group group = map == null ? null : map.group();
        return map == null || group == null ? null : new TargetGroup(nodes, map, group);
    }

    /**
     * Sends an action of SENTINEL NODE. It tries the members in turn, because one may be down or run no server.
     *
     * @param action its words, with one byte per char
     * @return why the group has not run it, or null
     */
    public @Nullable String request(List<String> action) {
        byte[][] command = ByteText.bytes(
                Stream.concat(Stream.of("SENTINEL", "NODE"), action.stream()).toList());
        String problem = "the group has no voter";
        for (Group.Member member : group.members().values()) {
            HostPort address = HostPort.parse(member.address());
            try (BlockingConnection node =
                    nodes.connector().openSentinel(List.of(Endpoint.of(address.host(), address.port())))) {
                if (!(node.call(command) instanceof Reply.Error(String error))) {
                    return null;
                }
                problem = error.startsWith("REDIRECT") ? problem : error.replaceFirst("^(REFUSED|ERR) ", "");
            } catch (IOException | ToolException unreachable) {
                problem = String.valueOf(unreachable.getMessage());
            }
        }
        return problem;
    }

    /** Creates or replaces a user. Returns why the group has not, or null. */
    public @Nullable String setUser(boolean dryRun, String name, List<String> rules) {
        List<String> action = dryRun ? List.of("DRYRUN", "SETUSER", name, "reset") : List.of("SETUSER", name, "reset");
        return request(Stream.concat(action.stream(), rules.stream()).toList());
    }
}
