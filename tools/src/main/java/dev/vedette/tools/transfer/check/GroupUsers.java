package dev.vedette.tools.transfer.check;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.client.ShardedGroups;
import dev.vedette.net.HostPort;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.Side;
import dev.vedette.tools.transfer.destination.TransferTarget;
import dev.vedette.tools.transfer.report.Findings;
import dev.vedette.topology.ClusterMap;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a sharded group the source's ACL users that it lacks, as users of the whole group. Their passwords travel as hashes. */
public record GroupUsers(Side source, Side target, ClusterMap map) {
    /** Returns null unless the target is a sharded group of nodes. */
    public static @Nullable GroupUsers of(Side source, TransferTarget target) throws ToolException {
        Endpoint master = target.masters().getFirst().address();
        ServerConnections nodes = target.side().nodes();
        return nodes.info(master).text(ShardedGroups.INFO_FIELD).isEmpty()
                ? null
                : ServerConnections.parseMap(nodes.queryIfAllowed(master, "CONTROL", "MAP"))
                        .map(map -> new GroupUsers(source, target.side(), map))
                        .orElse(null);
    }

    /** Returns false if the source does not reveal its users' rules, so that none can be copied. */
    boolean check(Findings findings) throws ToolException {
        Map<String, List<String>> wanted = usersOf(source);
        Map<String, List<String>> present = usersOf(target);
        for (Map.Entry<String, List<String>> user : wanted.entrySet()) {
            List<String> own = present.get(user.getKey());
            if (own == null) {
                request(List.of("DRYRUN", "SETUSER"), user);
            } else if (!own.containsAll(user.getValue().stream()
                    .filter(rule -> rule.startsWith("#"))
                    .toList())) {
                findings.warning("The target keeps its own user '" + user.getKey()
                        + "', which lacks a password that it has on the source."
                        + " If clients use that, add it with 'vedette group add-password'.");
            }
        }
        return !wanted.isEmpty();
    }

    /** Idempotent. */
    public void copy(PrintWriter out) throws ToolException {
        Map<String, List<String>> missing = usersOf(source);
        missing.keySet().removeAll(usersOf(target).keySet());
        for (Map.Entry<String, List<String>> user : missing.entrySet()) {
            request(List.of("SETUSER"), user);
            out.println("Copied the user " + ByteText.decode(user.getKey()) + ".");
        }
    }

    /** Returns each user's rules, with one byte per char. The nodes' own user belongs to its group. */
    private static Map<String, List<String>> usersOf(Side side) throws ToolException {
        Map<String, List<String>> users = new TreeMap<>();
        for (Reply line :
                side.nodes().queryIfAllowed(side.seed(), "ACL", "LIST").elements()) {
            List<String> words = List.of(String.valueOf(line.byteText()).split(" ", -1));
            users.put(words.get(1), words.subList(2, words.size()));
        }
        users.remove("vedette:member");
        return users;
    }

    /** Tries the voters in turn, because one may be down or run no server. */
    private void request(List<String> action, Map.Entry<String, List<String>> user) throws ToolException {
        byte[][] command = ByteText.bytes(
                Stream.of(List.of("SENTINEL", "NODE"), action, List.of(user.getKey(), "reset"), user.getValue())
                        .flatMap(List::stream)
                        .toList());
        String problem = "the group has no voter";
        for (String voter : map.voters()) {
            HostPort address = HostPort.parse(voter);
            try (BlockingConnection node =
                    target.nodes().connector().openSentinel(List.of(Endpoint.of(address.host(), address.port())))) {
                if (!(node.call(command) instanceof Reply.Error(String error))) {
                    return;
                }
                problem = error.startsWith("REDIRECT") ? problem : error.replaceFirst("^(REFUSED|ERR) ", "");
            } catch (IOException | ToolException unreachable) {
                problem = String.valueOf(unreachable.getMessage());
            }
        }
        throw ToolException.refused(
                "cannot copy the user " + ByteText.decode(user.getKey()) + " to the target: " + problem);
    }
}
