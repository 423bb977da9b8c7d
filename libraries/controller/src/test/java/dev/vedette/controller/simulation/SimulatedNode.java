package dev.vedette.controller.simulation;

import dev.vedette.controller.Transport;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.group.GroupPeers;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.node.DataSummary;
import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.GroupChanges;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.GroupStart;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.StartRules;
import dev.vedette.net.HostPort;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** A host that runs {@code vedette node}. It only wires the production classes that decide, as the real node does. */
@NullUnmarked
final class SimulatedNode implements GroupFollower.Parts {
    private static final Path OWNER = Path.of("node.json");
    private static final Path MAP = Path.of("m/group.json");
    private static final Transport.Topic<Transport.Empty, Hello> HELLO =
            new Transport.Topic<>("hello", Transport.Empty.class, Hello.class);

    final NodeSimulation simulation;
    final Machine sentinel;

    /** Null on a witness. */
    final Machine server;

    List<String> peers = List.of();
    NodeMonitor monitor;
    DirectoryOwner owner;
    String memberId = "";

    /** Null until the node serves. */
    GroupChanges changes;

    Group applied = Group.NONE;

    /** Why the last process has exited, or null. */
    String exit;

    private SimulatedProcess process;
    private Hello.Configuration configuration;
    private GroupFollower follower;
    private GroupStart start;
    private String runId;

    SimulatedNode(NodeSimulation simulation, boolean witness) {
        this.simulation = simulation;
        sentinel = new Machine(simulation.world, this::run);
        server = witness
                ? null
                : new Machine(
                        simulation.world, started -> started.store = new SimulatedStore(started, simulation.setup));
    }

    List<Machine> machines() {
        return server == null ? List.of(sentinel) : List.of(sentinel, server);
    }

    boolean serves() {
        return sentinel.isUp() && changes != null;
    }

    void end(Consumer<Machine> how) {
        if (sentinel.isUp() && monitor != null) {
            monitor.save();
        }
        machines().forEach(how);
        monitor = null;
        changes = null;
    }

    void wipe() {
        end(Machine::crash);
        machines().forEach(machine -> machine.volume = new Volume());
        owner = null;
    }

    private void exit(String reason) {
        simulation.world.log(sentinel + " exits: " + reason);
        exit = reason;
        end(Machine::stop);
    }

    private void run(SimulatedProcess started) {
        process = started;
        exit = null;
        runId = process.platform.newId();
        String stored = process.disk.read(NodeMonitor.FILE);
        NodeMonitor.State state = stored == null ? null : MapJson.read(stored, NodeMonitor.State.class);
        memberId = state == null ? process.platform.newId() : state.id();
        owner = state == null ? null : MapJson.read(process.disk.read(OWNER), DirectoryOwner.class);
        Group.Member member = new Group.Member(sentinel.address, server == null ? null : server.address);
        configuration = new Hello.Configuration(member, peers, "--port 1", List.of(), Map.of());
        ClusterMap map = GroupMode.storedMap(process.platform, MAP);
        applied = map != null ? map.group() : owner == null ? Group.NONE : provisional(null, state.sentinels());
        String refusal =
                owner == null ? null : owner.removed() ? DirectoryOwner.REMOVED : owner.refusal(configuration, applied);
        if (refusal != null) {
            exit(refusal);
            return;
        }
        follower = new GroupFollower(process.platform, configuration, applied, this);
        start = new GroupStart(
                process.platform,
                follower,
                host -> host.equals(sentinel.host)
                        ? hello()
                        : process.transport.request(host + ":" + Machine.PORT, HELLO, new Transport.Empty()));
        process.transport.serve(HELLO, (_, _) -> hello());
        if (state != null) {
            startMember(state);
            return;
        }
        process.transport.serve(GroupPeers.topic("m"), (message, _) -> {
            start.calledBy(message.status());
            return Future.failedFuture("No such master or topic");
        });
        start.await().onComplete(this::join, failure -> simulation.world.violated("Bug: " + failure));
    }

    private Future<Hello> hello() {
        GroupView view = follower.view();
        boolean empty = server == null || server.volume.data == null || server.volume.data.length == 0;
        Hello.Configuration current = new Hello.Configuration(
                configuration.member(),
                peers,
                configuration.options(),
                List.of(),
                owner == null ? Map.of() : owner.durability());
        boolean founded = view != null && (view.hasMap() || owner.founded());
        return Future.succeededFuture(new Hello(
                current,
                memberId,
                runId,
                start.seen(),
                empty ? DataSummary.EMPTY : DataSummary.UNREAD,
                empty,
                view,
                founded));
    }

    private void join(StartRules.Step step) {
        if (!(step instanceof StartRules.Join(GroupView view, Map<String, String> durability, boolean founded))) {
            exit(step.toString());
        } else if (record(new DirectoryOwner(view.group().id(), sentinel.host, peers, durability, founded, false))) {
            simulation.joined(this);
            Map<String, String> others = new TreeMap<>();
            view.group().members().forEach((id, member) -> others.put(id, member.address()));
            others.values().remove(sentinel.address);
            startMember(new NodeMonitor.State(
                    memberId, view.master(), view.epoch(), new LinkedHashSet<>(view.servers()), others));
        } else {
            exit("the disk is full");
        }
    }

    private boolean record(DirectoryOwner next) {
        try {
            process.disk.replace(OWNER, MapJson.write(next));
            owner = next;
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    private void startMember(NodeMonitor.State state) {
        monitor = new NodeMonitor(this, state);
        process.group = new GroupMode(
                process.platform, process.log, process.transport, monitor, "m", MAP, simulation.world.nowMs);
        process.group.hosts.enable();
        GroupMap map = follower.follow(process.group::subscribe);
        start.await()
                .onComplete(
                        step -> {
                            if (step instanceof StartRules.Serve serve) {
                                startServer(serve);
                                changes = new GroupChanges(process.platform, map);
                                follower.reapply();
                            } else {
                                record(owner.updated(peers, follower.group(), memberId));
                                exit(step.toString());
                            }
                        },
                        failure -> simulation.world.violated("Bug: " + failure));
    }

    private void startServer(StartRules.Serve serve) {
        if (server != null) {
            simulation.startsServer(this);
            server.groupId = follower.group().id();
            server.start();
            if (server.agent().map() == null) {
                server.store().replication().configure(serve.master() == null ? null : HostPort.parse(serve.master()));
            }
        }
    }

    @Override
    public Group provisional(ClusterMap map, Map<String, String> sentinels) {
        return Group.founded(owner.groupId(), owner.durability());
    }

    @Override
    public boolean isInUse() {
        return simulation.hasClients();
    }

    @Override
    public void masterChanged(String master) {}

    @Override
    public Future<Void> apply(Group group) {
        applied = group;
        simulation.applied(group);
        if (changes != null && group.removed().containsKey(memberId)) {
            record(owner.updated(peers, group, memberId));
            process.after(10, () -> exit(DirectoryOwner.REMOVED));
        }
        return Future.succeededFuture();
    }

    @Override
    public String toString() {
        return sentinel.host;
    }
}
