package dev.vedette.controller.simulation;

import dev.vedette.controller.agent.StateFile;
import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.Hello;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.Node;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.quorum.QuorumState;
import dev.vedette.topology.quorum.Role;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** A node of a sharded group. The production {@link ShardedGroupMode} starts and stops its servers. */
@NullUnmarked
final class ShardedHost implements Host, GroupFollower.Parts {
    static final List<Integer> PORTS =
            IntStream.range(7000, 7000 + Sharding.SERVERS_PER_HOST_MAX).boxed().toList();
    private static final Setup SETUP = new Setup(true, Sharding.COPIES, true, false, FeatureLevel.LATEST);

    final Machine machine;
    /** The volumes of the servers, by node id. */
    final Map<String, Volume> directories = new TreeMap<>();

    final List<Machine> servers = new ArrayList<>();
    ShardedGroupMode mode;
    boolean removed;
    long limitBytes = 1L << 30;
    private final World world;
    private final Group founded;
    private final Supplier<List<String>> founders;
    private String memberId;
    private boolean knowsOfMap;

    /** @param founders the addresses on its command line */
    ShardedHost(World world, Group founded, Supplier<List<String>> founders) {
        this.world = world;
        this.founded = founded;
        this.founders = founders;
        machine = new Machine(world, this::run);
    }

    private void run(SimulatedProcess process) {
        memberId = Objects.requireNonNullElseGet(memberId, process.platform::newId);
        Group.Member member = new Group.Member(
                machine.address, machine.host + ":" + PORTS.getFirst(), machine.zone.isEmpty() ? null : machine.zone);
        GroupFollower follower = new GroupFollower(
                process.platform, new Hello.Configuration(member, List.of(), "", List.of(), Map.of()), founded, this);
        mode = follower.follow(node -> new ShardedGroupMode(
                process.platform,
                process.log,
                process.transport,
                this,
                node,
                Path.of("voter", "group.json"),
                world.nowMs));
    }

    /** Makes this a host that has learned from a member that the group has a map, as {@code StartRules} ensure. */
    ShardedHost joining() {
        knowsOfMap = true;
        return this;
    }

    void crash() {
        machine.crash();
        // A load writes a checkpoint for the end of the AOF.
        servers.forEach(server -> server.volume.verified |= !server.store().loading);
        servers.forEach(Machine::crash);
        servers.clear();
    }

    void cutPower() {
        machine.boots++;
        List<Machine> running = List.copyOf(servers);
        crash();
        running.forEach(server -> server.volume.verified = world.chance(50));
    }

    void wipe() {
        crash();
        machine.volume = new Volume();
        directories.clear();
        memberId = null;
        knowsOfMap = true;
    }

    void pause(boolean paused) {
        Stream.concat(Stream.of(machine), servers.stream())
                .filter(Machine::isUp)
                .toList()
                .forEach(each -> {
                    each.process.paused = paused;
                    if (!paused) {
                        each.process.resume();
                    }
                });
    }

    /** Starts a planned stop, which the voters answer by moving the masters. */
    void leave() {
        mode.keepServers(false);
        servers.forEach(server -> {
            server.store().quorumMember = false;
            server.process.execute(server.agent()::refresh);
        });
    }

    @Override
    public Settings settings() {
        List<String> listed = Stream.concat(founders.get().stream(), Stream.of(machine.address))
                .distinct()
                .sorted()
                .toList();
        return new Settings("group", memberId, listed, !knowsOfMap, PORTS, null);
    }

    @Override
    public Future<Server> start(Node entry, ClusterMap map) {
        if (servers.stream().anyMatch(other -> other.port == entry.endpoint().clusterPort())) {
            world.violated("Bug: " + entry.endpoint() + " is in use");
        }
        Machine server = new Machine(machine, entry.endpoint().clusterPort(), process -> {
            process.store = new SimulatedStore(process, SETUP);
            exportSlots(process.store);
        });
        server.volume = directories.computeIfAbsent(entry.id(), _ -> new Volume());
        server.volume.files.putIfAbsent(SimulatedStore.STATE_FILE, StateFile.initial(entry.id(), map));
        server.groupId = founded.id();
        server.boots = machine.boots;
        servers.add(server);
        server.start();
        return Future.succeededFuture(new Server() {
            @Override
            public Future<?> put(ClusterMap next) {
                return server.agent().outcome(done -> server.agent().put(next, done));
            }

            @Override
            public Future<?> handOver(Endpoint successor) {
                server.store().replication().handOver(replica -> replica.address.equals(successor.toString()));
                return Future.succeededFuture();
            }

            @Override
            public Future<?> stop(boolean discard) {
                servers.remove(server);
                server.crash();
                return Future.succeededFuture();
            }
        });
    }

    /** A master exports the slots of each migration that its map shows. */
    private static void exportSlots(SimulatedStore store) {
        Set<String> started = new HashSet<>();
        store.agent.onMap(map -> map.migrations().forEach(migration -> {
            QuorumState state = store.agent.state();
            if (state.role() instanceof Role.Leading
                    && state.shard().id().equals(migration.sourceShardId())
                    && started.add(migration.id())) {
                List<Integer> slots = IntStream.range(0, History.SLOTS)
                        .filter(slot -> migration.slots().contains(Ledger.hashSlot(map, slot)))
                        .boxed()
                        .toList();
                // The source's earlier migration releases its slots when this map has settled.
                store.process.after(0, () -> {
                    slots.forEach(store.migrating::set);
                    SimulatedMigration.finish(store, map, migration, slots, true);
                });
            }
        }));
    }

    @Override
    public Future<?> deleteRemoved(ClusterMap map) {
        directories
                .values()
                .removeIf(volume -> MapJson.read(volume.files.get(SimulatedStore.STATE_FILE), StateFile.class)
                        .isRemovedBy(map));
        return Future.succeededFuture();
    }

    @Override
    public Future<Usage> usage() {
        return Future.succeededFuture(new Usage(servers.size() * (10L << 20), limitBytes));
    }

    @Override
    public long expectedPauseMs() {
        return 0;
    }

    @Override
    public Group provisional(ClusterMap map, Map<String, String> sentinels) {
        return founded;
    }

    @Override
    public void masterChanged(String master) {}

    @Override
    public boolean isInUse() {
        return true;
    }

    @Override
    public Future<Void> apply(Group group) {
        knowsOfMap |= !group.members().isEmpty();
        machine.process.after(0, () -> {
            if (group.removed().containsKey(memberId)) {
                removed = true;
                crash();
            } else if (group.members().containsKey(memberId) && servers.isEmpty()) {
                mode.keepServers(true);
            }
        });
        return Future.succeededFuture();
    }
}
