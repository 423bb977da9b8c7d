package dev.vedette.console;

import dev.vedette.console.settings.Addresses;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replies to the console's SENTINEL queries on the event bus, consistently with the simulated nodes' reports. */
final class SimulatedSentinels {
    private SimulatedSentinels() {}

    static void serve(Vertx vertx, Supplier<List<NodeStatus>> reports) {
        // As in Sentinel, a former master stays listed as a replica while it is down.
        Map<String, Set<String>> mastersByName = new ConcurrentHashMap<>();
        for (NodeStatus node : reports.get()) {
            if (node.kind().equals(NodeStatus.SENTINEL)) {
                vertx.eventBus()
                        .<NodeCommand>consumer(
                                new NodeAddresses(node.node()).command(),
                                message -> message.reply(Buffer.buffer(
                                        reply(node.node(), message.body().arguments(), reports.get(), mastersByName))));
            }
        }
    }

    private static String reply(
            String self, List<String> command, List<NodeStatus> reports, Map<String, Set<String>> mastersByName) {
        List<NodeStatus> sentinels = reports.stream()
                .filter(node -> node.kind().equals(NodeStatus.SENTINEL))
                .toList();
        String master =
                InfoFields.parse(sentinels.getFirst().info())
                        .sections()
                        .getOrDefault("Sentinel", Map.of())
                        .values()
                        .stream()
                        .map(InfoFields::parts)
                        .filter(parts -> command.getLast().equals(parts.get("name")))
                        .map(parts -> parts.getOrDefault("address", ""))
                        .findFirst()
                        .orElseThrow();
        Set<String> masters = mastersByName.computeIfAbsent(command.getLast(), _ -> ConcurrentHashMap.newKeySet());
        masters.add(master);
        return switch (command.get(1)) {
            case "MASTER" -> entry(master);
            case "REPLICAS" ->
                entries(Stream.concat(
                                reports.stream()
                                        .filter(node -> master.endsWith(":"
                                                + InfoFields.parse(node.info()).text("master_port")))
                                        .map(NodeStatus::node),
                                masters.stream().filter(former -> !former.equals(master)))
                        .distinct()
                        .toList());
            case "SENTINELS" ->
                entries(sentinels.stream()
                        .filter(node -> !node.node().equals(self))
                        .map(NodeStatus::node)
                        .toList());
            default -> "+OK\r\n";
        };
    }

    private static String entries(List<String> nodes) {
        return nodes.stream()
                .map(SimulatedSentinels::entry)
                .collect(Collectors.joining("", "*" + nodes.size() + "\r\n", ""));
    }

    private static String entry(String address) {
        return "*6\r\n+ip\r\n+" + Addresses.hostOf(address) + "\r\n+port\r\n+" + Addresses.portOf(address)
                + "\r\n+quorum\r\n+2\r\n";
    }
}
