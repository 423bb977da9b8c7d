package dev.vedette.sentinel.quorum;

import dev.vedette.bus.cluster.ClusterBus;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.sentinel.control.BusCarrier;
import dev.vedette.sentinel.control.Dialer;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of quorum mode in a sentinel. It creates a group for a master only when a node's INFO or a stored file
 * shows the mode, so a sentinel without it loads no Raft class and sends nothing new.
 */
public final class QuorumGroups {

    private static final LinkId ANY_PEER = new LinkId.ToPeer("");
    private static final int MAX_DIRECTORY_NAME = 200;

    /** The resources that all groups share. */
    private record Shared(Dialer dialer, PeerChannel channel, WorkerExecutor disk) {}

    private record Bus(ClusterBus bus, Context context) {}

    private final Environment environment;
    private final Map<String, QuorumGroup> groups = new HashMap<>();

    /** Completes when the groups of removed masters have released their directories. */
    private Future<?> removals = Future.succeededFuture();

    private @Nullable Shared shared;
    private @Nullable Bus bus;
    private boolean closed;

    public QuorumGroups(Environment environment) {
        this.environment = environment;
    }

    /** Reads the stored maps of the configured masters. Call {@link #start} when the state machine accepts events. */
    public Future<Void> load() {
        List<Future<Void>> loading = new ArrayList<>();
        for (Master master : environment.state().get().masters()) {
            if (Files.exists(directoryOf(master.name()).resolve(GroupFile.NAME))) {
                loading.add(create(master.name()).load());
            }
        }
        return Future.all(loading).mapEmpty();
    }

    /** Resumes the loaded groups, before the state machine can take any classic decision. */
    public void start() {
        for (QuorumGroup group : List.copyOf(groups.values())) {
            group.update();
        }
    }

    /** Adds the clustered event bus as a carrier. */
    public void useBus(ClusterBus clusterBus, Context busContext) {
        bus = new Bus(clusterBus, busContext);
        connectBus();
    }

    private void connectBus() {
        if (shared == null || bus == null || closed) {
            return;
        }
        BusCarrier carrier = new BusCarrier(
                bus.bus(),
                bus.context(),
                environment.context(),
                environment.state().get().myId(),
                () -> environment.credentials().of(ANY_PEER).isPresent() || environment.encryption() != null,
                this::receive);
        shared.channel().use(carrier);
        if (!carrier.isUsable()) {
            environment.log().log(
                    Level.WARNING,
                    "Quorum mode uses only the direct links between sentinels, because they have a password or"
                            + " TLS and the event bus has no cluster secret");
        }
    }

    // ------------------------------------------------------------------ inputs

    /** Looks for quorum mode in a node's INFO. Call before the state machine sees that reply. */
    public void infoReceived(LinkId.ToNode node, String info) {
        String clusterId = field(info, "quorum_cluster_id");
        if (closed
                || (clusterId.isEmpty() && field(info, "write_quorum").isEmpty())
                || field(info, "cluster_enabled").equals("1")
                || !environment.state().get().masters().has(node.master())) {
            return;
        }
        QuorumGroup group = groups.get(node.master());
        if (group == null) {
            QuorumGroup created = create(node.master());
            removals.transform(done -> created.load()).onSuccess(loaded -> created.schedule());
            group = created;
        }
        group.hint(clusterId);
    }

    private static String field(String info, String name) {
        int start = info.indexOf("\n" + name + ":");
        int end = start < 0 ? -1 : info.indexOf('\r', start);
        return end < 0 ? "" : info.substring(start + name.length() + 2, end);
    }

    /** Reacts to a step of the state machine. */
    public void stateChanged() {
        if (groups.isEmpty()) {
            return;
        }
        Map.copyOf(groups).forEach((name, group) -> {
            if (environment.state().get().masters().has(name)) {
                group.schedule();
            } else {
                groups.remove(name);
                removals = Future.join(removals, group.remove()).otherwiseEmpty();
            }
        });
    }

    public void promote(Effect.Promote order) {
        QuorumGroup group = groups.get(order.master());
        if (group != null) {
            group.promote(order);
        }
    }

    /** Handles another sentinel's request from either carrier. */
    public Future<Buffer> receive(String topic, Buffer body) {
        String kind = topic.substring(0, topic.indexOf(':') + 1);
        String name = topic.substring(kind.length());
        Master master = environment.state().get().masters().get(name);
        if (master == null || !(kind.equals(GroupPeers.STATUS) || kind.equals(GroupPeers.RAFT))) {
            return Future.failedFuture("No such master or topic");
        }
        QuorumGroup group = groups.get(name);
        if (group == null || !group.isActive()) {
            // The peer may have seen the mode first.
            environment.links().info(master.linkTo(master.node().address()), Info.Role.MASTER);
            return Future.failedFuture("This master is not in quorum mode");
        }
        try {
            return kind.equals(GroupPeers.STATUS) ? group.receiveStatus(body) : group.receiveRaft(body);
        } catch (IllegalArgumentException malformed) {
            return Future.failedFuture(malformed);
        }
    }

    // ------------------------------------------------------------------ operator commands

    public QuorumStatus status(Master master) {
        QuorumGroup group = groups.get(master.name());
        return group == null ? QuorumStatus.OFF : GroupStatus.of(group, master);
    }

    /** Runs SENTINEL QUORUM FORGET. Like the other commands, returns the status reply or fails with the error text. */
    public Future<String> forget(Master master, Address address) {
        return command(master, commands -> commands.forget(address));
    }

    /** Runs SENTINEL QUORUM RECOVER-VOTERS. */
    public Future<String> recoverVoters(Master master, boolean force) {
        return command(master, commands -> commands.recoverVoters(force));
    }

    /**
     * Runs SENTINEL QUORUM RECOVER-SHARD.
     *
     * @param chosen the server to promote, or null for the one with the most data
     */
    public Future<String> recoverShard(Master master, @Nullable Address chosen, boolean force) {
        return command(master, commands -> commands.recoverShard(chosen, force));
    }

    private Future<String> command(Master master, Function<GroupCommands, Future<String>> run) {
        QuorumGroup group = groups.get(master.name());
        if (group != null) {
            ConsensusMember member = group.voter().member();
            Founding accepted = group.maps().accepted();
            ClusterMap live = group.maps().live();
            ClusterMap map = live != null || accepted == null ? live : accepted.map();
            if (member != null && map != null) {
                return run.apply(new GroupCommands(group, master, member, map));
            }
        }
        return Future.failedFuture("This sentinel knows no quorum group for that master. See SENTINEL QUORUM STATUS");
    }

    // ------------------------------------------------------------------ lifecycle

    private QuorumGroup create(String name) {
        Shared resources = shared;
        if (resources == null) {
            Dialer dialer = new Dialer(
                    environment.context().owner(), environment.bindSourceAddress(), environment.encryption());
            resources = new Shared(
                    dialer,
                    new PeerChannel(
                            dialer,
                            () -> environment.credentials().handshake(ANY_PEER, "voter"),
                            environment.clockMs()),
                    environment
                            .context()
                            .owner()
                            .createSharedWorkerExecutor(
                                    "vedette-sentinel-"
                                            + environment.directory().getFileName(),
                                    1));
            shared = resources;
            connectBus();
        }
        QuorumGroup group = new QuorumGroup(
                environment, name, directoryOf(name), resources.disk(), resources.dialer(), resources.channel());
        groups.put(name, group);
        return group;
    }

    /** Escapes every byte of the master's name that is unsafe in a file name, and shortens a long name. */
    private Path directoryOf(String name) {
        StringBuilder safe = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
                safe.append(c);
            } else {
                safe.append('%').append(HexFormat.of().toHexDigits((byte) c));
            }
        }
        if (safe.isEmpty() || safe.length() > MAX_DIRECTORY_NAME) {
            safe.setLength(Math.min(safe.length(), MAX_DIRECTORY_NAME));
            safe.append('~').append(HexFormat.of().toHexDigits(name.hashCode()));
        }
        return environment.directory().resolve(safe.toString());
    }

    /** Stops all groups. */
    public Future<Void> close() {
        closed = true;
        List<Future<?>> closing = new ArrayList<>(List.of(removals));
        for (QuorumGroup group : groups.values()) {
            closing.add(group.close());
        }
        groups.clear();
        Shared resources = shared;
        return Future.join(closing).otherwiseEmpty().map(done -> {
            if (resources != null) {
                resources.channel().close();
                resources.dialer().close();
                resources.disk().close();
            }
            return null;
        });
    }
}
