package dev.vedette.sentinel.quorum;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.controller.group.GroupCommands;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.group.GroupPeers;
import dev.vedette.controller.group.LostHosts;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.group.QuorumStatus;
import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.info.InfoFields;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.control.BusCarrier;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.topology.MapJson;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of quorum mode in a sentinel. It creates a group for a master only when a node's INFO or a stored file
 * shows the mode, so a sentinel without it loads no Raft class and sends nothing new.
 */
public final class QuorumGroups {

    private static final LinkId ANY_PEER = new LinkId.ToPeer("");
    private static final int MAX_DIRECTORY_NAME = 200;

    private record Bus(MemberBus bus, Context context) {}

    private final Environment environment;
    private final BiConsumer<String, PeerStatus> unknownMaster;
    private final Map<String, QuorumGroup> groups = new HashMap<>();

    /** Completes when the groups of removed masters have released their directories. */
    private Future<?> removals = Future.succeededFuture();

    private @Nullable PeerChannel channel;
    private @Nullable HostVoter hostVoter;
    private @Nullable Bus bus;
    private boolean closed;

    /** @param unknownMaster receives each status for a master that this sentinel does not monitor, with its name */
    public QuorumGroups(Environment environment, BiConsumer<String, PeerStatus> unknownMaster) {
        this.unknownMaster = unknownMaster;
        this.environment = environment;
    }

    /** Resumes the stored groups. Call when the state machine accepts events, before it can take any classic decision. */
    public void start() {
        for (Master master : environment.state().get().masters()) {
            if (Files.exists(mapFile(environment.directory(), master.name()))) {
                groupOf(master).views.publish();
            }
        }
    }

    /** Adds the clustered event bus as a carrier. */
    public void useBus(MemberBus clusterBus, Context busContext) {
        bus = new Bus(clusterBus, busContext);
        connectBus();
    }

    private void connectBus() {
        if (channel == null || bus == null || closed) {
            return;
        }
        BusCarrier carrier = new BusCarrier(
                bus.bus(),
                bus.context(),
                environment.context(),
                environment.state().get().myId(),
                () -> environment.credentials().of(ANY_PEER).isPresent() || environment.encryption() != null,
                this::receive);
        channel.use(carrier);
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
        InfoFields fields = InfoFields.parse(info);
        String clusterId = fields.text("quorum_cluster_id");
        boolean wanted = !clusterId.isEmpty() || !fields.text("write_quorum").isEmpty();
        if (!wanted || fields.text("cluster_enabled").equals("1")) {
            return;
        }
        (groups.containsKey(node.master()) ? Future.succeededFuture() : removals).onComplete(_ -> {
            Master master = environment.state().get().masters().get(node.master());
            if (!closed && master != null) {
                groupOf(master).views.hint(clusterId);
            }
        });
    }

    /** Reacts to a step of the state machine. An idle controller leaves a routine step to its next tick. */
    public void stateChanged(boolean routine) {
        if (groups.isEmpty()) {
            return;
        }
        Map.copyOf(groups).forEach((name, group) -> {
            if (environment.state().get().masters().has(name)) {
                if (!routine || !group.mode.controller.isIdle()) {
                    group.mode.controller.schedule();
                }
            } else {
                groups.remove(name);
                removals = Future.join(removals, group.close(), group.mode.forgetGroup())
                        .otherwiseEmpty();
            }
        });
    }

    public void promote(Effect.Promote order) {
        QuorumGroup group = groups.get(order.master());
        if (group != null) {
            group.mode.promote(
                    group.views.polled(order.replica()),
                    order.epoch(),
                    group.views.master().node().health().down());
        }
    }

    /** Handles another sentinel's request from either carrier. */
    public Future<Buffer> receive(String topic, Buffer body) {
        if (hostVoter != null) {
            return hostVoter.receive(topic, body);
        }
        String name = topic.substring(topic.indexOf(':') + 1);
        Master master = environment.state().get().masters().get(name);
        if (master == null) {
            if (topic.equals(GroupPeers.topic(name).name())) {
                unknownMaster.accept(
                        name,
                        MapJson.read(body.toString(), GroupPeers.Message.class).status());
            }
            return Future.failedFuture("No such master or topic");
        }
        QuorumGroup group = groups.get(name);
        if (group == null || !group.mode.isActive()) {
            // The peer may have seen the mode first.
            environment.links().briefInfo(master.linkTo(master.node().address()), Info.Role.MASTER);
            return Future.failedFuture("This master is not in quorum mode");
        }
        return group.receive(topic, body);
    }

    // ------------------------------------------------------------------ operator commands

    public QuorumStatus status(Master master) {
        QuorumGroup group = groups.get(master.name());
        return group == null ? QuorumStatus.OFF : group.status();
    }

    /** Runs SENTINEL QUORUM FORGET. Like the other commands, returns the status reply or fails with the error text. */
    public Future<String> forget(Master master, Address address) {
        return command(
                master,
                group -> group.mode.commands.forget(
                        voter -> GroupViews.matches(address, voter),
                        // The name of a server that has been shut down may no longer resolve.
                        server -> GroupViews.matches(
                                        address,
                                        new HostPort(server.host(), server.portFor(environment.encryption() != null)))
                                || address.equals(group.views.locate(server))));
    }

    /** See {@link GroupMode#subscribe}. {@code earlyVerdicts} enables the {@link LostHosts}. */
    public GroupMap subscribe(Master master, GroupMap.Subscriber node, boolean earlyVerdicts) {
        QuorumGroup group = groupOf(master);
        if (earlyVerdicts) {
            group.mode.hosts.enable();
        }
        GroupMap map = group.mode.subscribe(node);
        group.views.publish();
        return map;
    }

    /** Starts the voter of a sharded node. {@code serverLogin} returns the AUTH command for the servers, or an empty list. */
    public ShardedGroupMode host(Host host, GroupMap.Subscriber node, Supplier<List<String>> serverLogin) {
        hostVoter = new HostVoter(
                environment,
                directoryOf(environment.directory(), host.settings().name()),
                channel(),
                host,
                node,
                serverLogin);
        return hostVoter.mode;
    }

    /** Returns true in a sharded node that is not {@linkplain ShardedGroupMode#isCalm calm}. */
    public boolean isHostBusy() {
        return hostVoter != null && !hostVoter.mode.isCalm();
    }

    /** Returns the file with a master's maps, in the directory of a sentinel. */
    public static Path mapFile(Path directory, String name) {
        return directoryOf(directory, name).resolve(QuorumGroup.FILE);
    }

    /** Passes on the leadership of every Raft group that this sentinel leads. */
    public Future<Void> resign() {
        return hostVoter != null
                ? hostVoter.resign()
                : Future.all(groups.values().stream().map(QuorumGroup::resign).toList())
                        .mapEmpty();
    }

    /** Runs SENTINEL QUORUM RECOVER-VOTERS. */
    public Future<String> recoverVoters(Master master, boolean force) {
        return command(master, group -> group.mode.commands.recoverVoters(force));
    }

    /**
     * Runs SENTINEL QUORUM RECOVER-SHARD.
     *
     * @param chosen the server to promote, or null for the best copy
     */
    public Future<String> recoverShard(Master master, @Nullable Address chosen, boolean force, boolean dryRun) {
        return command(master, group -> {
            String address = chosen == null ? null : group.views.polled(chosen);
            return dryRun
                    ? group.mode.commands.previewRecovery(address, force)
                    : group.mode.commands.recoverShard(address, force);
        });
    }

    public Future<String> raiseFeatureLevel(Master master) {
        return command(master, group -> group.mode.commands.raiseFeatureLevel());
    }

    private Future<String> command(Master master, Function<QuorumGroup, Future<String>> run) {
        QuorumGroup group = groups.get(master.name());
        return group == null ? Future.failedFuture(GroupCommands.NO_GROUP) : run.apply(group);
    }

    // ------------------------------------------------------------------ lifecycle

    private PeerChannel channel() {
        if (channel == null) {
            channel = new PeerChannel(
                    environment.context().owner(),
                    environment.bindSourceAddress(),
                    environment::encryption,
                    () -> environment.credentials().handshake(ANY_PEER, "voter"));
            connectBus();
        }
        return Objects.requireNonNull(channel);
    }

    private QuorumGroup groupOf(Master master) {
        PeerChannel shared = channel();
        return groups.computeIfAbsent(
                master.name(),
                name -> new QuorumGroup(environment, master, directoryOf(environment.directory(), name), shared));
    }

    /** Escapes every byte of the master's name that is unsafe in a file name, and shortens a long name. */
    private static Path directoryOf(Path directory, String name) {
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
        return directory.resolve(safe.toString());
    }

    /** Stops all groups. */
    public Future<Void> close() {
        closed = true;
        List<Future<?>> closing = new ArrayList<>(List.of(removals));
        for (QuorumGroup group : groups.values()) {
            closing.add(group.close());
        }
        groups.clear();
        Optional.ofNullable(hostVoter).ifPresent(voter -> closing.add(voter.close()));
        return Future.join(closing)
                .otherwiseEmpty()
                .<Void>mapEmpty()
                .andThen(_ -> Optional.ofNullable(channel).ifPresent(PeerChannel::close));
    }
}
