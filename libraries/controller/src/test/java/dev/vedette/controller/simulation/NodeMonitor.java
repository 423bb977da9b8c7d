package dev.vedette.controller.simulation;

import dev.vedette.controller.group.LostHosts;
import dev.vedette.controller.group.Monitor;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullUnmarked;

/** Stands for a node's Sentinel state machine. It monitors the servers that it was given or that the map lists, and finds the sentinels that share one. */
@NullUnmarked
final class NodeMonitor implements Monitor {
    static final Path FILE = Path.of("sentinel.conf");

    /** @param sentinels the others' addresses, by run ID */
    record State(String id, String master, long epoch, Set<String> servers, Map<String, String> sentinels) {}

    State state;

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final FailoverTrigger failover;

    NodeMonitor(SimulatedNode node, State state) {
        this.node = node;
        this.state = state;
        process = node.sentinel.process;
        failover = new FailoverTrigger(process.world);
    }

    @Override
    public View view() {
        List<String> replicas = state.servers.stream()
                .filter(server -> !server.equals(state.master))
                .toList();
        return new View(
                state.id,
                process.machine.address,
                state.master,
                state.epoch,
                0,
                state.master,
                replicas,
                state.servers,
                List.copyOf(state.sentinels.values()));
    }

    @Override
    public Watch watch() {
        Map<String, String> all = new TreeMap<>(state.sentinels);
        all.put(state.id, process.machine.address);
        return new Watch(state.master, state.epoch, 2, List.copyOf(state.servers), all, Set.of());
    }

    @Override
    public void forget(String runId, Group.Member host) {
        if (!isConnected(host.address())) {
            state.sentinels.remove(runId);
            state.servers.remove(String.valueOf(host.server()));
        }
    }

    private boolean isConnected(String address) {
        Machine other = process.world.at(address);
        return other.isUp() && other.talksWith(process.machine);
    }

    @Override
    public long downAfterMs() {
        return LostHosts.DEFAULT_DOWN_AFTER_MS;
    }

    @Override
    public long expectedPauseMs() {
        return 0;
    }

    @Override
    public String zone() {
        return "";
    }

    @Override
    public void opinionReceived(String runId, boolean down) {}

    @Override
    public void groupChanged() {
        for (SimulatedNode other : node.simulation.all) {
            NodeMonitor its = other.monitor;
            if (!other.equals(node)
                    && its != null
                    && !state.sentinels.containsKey(its.state.id)
                    && isConnected(other.sentinel.address)
                    && its.state.servers.stream()
                            .anyMatch(server -> state.servers.contains(server) && isConnected(server))) {
                state.sentinels.values().remove(other.sentinel.address);
                state.sentinels.put(its.state.id, other.sentinel.address);
            }
        }
        ClusterMap map = process.group.map();
        if (map != null) {
            Shard shard = map.onlyShard();
            state = new State(
                    state.id, map.masterOf(shard).endpoint().toString(), shard.epoch(), state.servers, state.sentinels);
            map.nodes()
                    .values()
                    .forEach(server -> state.servers.add(server.endpoint().toString()));
            map.group().members().values().stream()
                    .map(Group.Member::server)
                    .filter(Objects::nonNull)
                    .forEach(state.servers::add);
            failover.check(process.group);
        }
    }

    /** Sentinel stores its state after each change. Here, the end of the process does. */
    void save() {
        process.machine.volume.files.put(FILE, MapJson.write(state));
    }
}
