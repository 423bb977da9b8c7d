package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.controller.Platform;
import dev.vedette.controller.Voter;
import dev.vedette.controller.group.GroupMode;
import dev.vedette.controller.group.GroupStatus;
import dev.vedette.controller.group.Monitor;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.group.QuorumStatus;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.control.RespTransport;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.MonitoredServer;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Connects one master's {@link GroupMode} to Sentinel's state, credentials and carriers. */
final class QuorumGroup implements Monitor, RespTransport.Routes {
    static final String FILE = "group.json";
    private static final String RAFT = "raft:";

    /** The INFO period for the master, through which new replicas are discovered, until all known servers are in sync. A master also announces each one. */
    private static final long DISCOVERY_MS = 500;

    /** The period of the attempts to forget a removed host that is still connected. */
    private static final long FORGET_MS = 200;

    final GroupMode mode;
    final GroupViews views;

    private final Environment environment;
    private final PeerChannel channel;
    private final EventLoop loop;
    private final RespTransport transport;
    private final ConsensusMember member;
    private final ExpectedPause expectedPause = new ExpectedPause();
    private long discoveryDueMs = Long.MIN_VALUE;
    private long forgetDueMs = Long.MIN_VALUE;

    QuorumGroup(Environment environment, Master master, Path directory, PeerChannel channel) {
        this.environment = environment;
        this.channel = channel;
        String name = master.name();
        loop = new EventLoop(environment.context());
        transport = new RespTransport(channel, this);
        member = new ConsensusMember(
                environment.context(), directory.resolve("raft"), environment.electionTimeoutMs(), this::carry);
        Platform platform =
                loop.platform((level, line) -> environment.log().log(level, "Quorum mode of '" + name + "': " + line));
        mode = new GroupMode(
                platform, member, transport, this, name, directory.resolve(FILE), System.currentTimeMillis());
        views = new GroupViews(environment, master, mode);
        // A map without any monitored server belongs to a deployment that had this name before.
        ClusterMap live = mode.map();
        if (live != null
                && live.nodes().values().stream()
                        .map(server -> views.locate(server.endpoint()))
                        .noneMatch(found -> found == null || master.nodeAt(found) != null)) {
            var _ = mode.forgetGroup();
        }
        mode.controller.schedule();
    }

    Future<Buffer> receive(String topic, Buffer body) {
        return topic.startsWith(RAFT) ? member.receive(body) : transport.receive(topic, body, "");
    }

    /** Carries a Raft message. A voter that has moved is found by the id in its status. */
    private Future<Buffer> carry(Voter to, Buffer body) {
        String address = mode.peers().stream()
                .filter(peer -> !to.id().isEmpty() && peer.voterId().equals(to.id()))
                .map(PeerStatus::address)
                .findAny()
                .orElse(to.address());
        return channel.request(
                HostPort.parse(address), busName(address), RAFT + views.master().name(), body);
    }

    @Override
    public @Nullable String busName(String address) {
        Map<String, String> runIds = sentinels();
        mode.peers().forEach(peer -> runIds.put(peer.address(), peer.runId()));
        return runIds.get(address);
    }

    /** Returns the run IDs of the other known sentinels, by address. */
    private Map<String, String> sentinels() {
        Map<String, String> runIds = new LinkedHashMap<>();
        for (KnownSentinel sentinel : views.master().sentinels()) {
            Address at = sentinel.address();
            runIds.put(at.shown(environment.rules().get()) + ":" + at.port(), sentinel.runId());
        }
        return runIds;
    }

    @Override
    public List<List<String>> login(HostPort server) {
        return environment.credentials().handshake(linkTo(server), "control");
    }

    @Override
    public String controlCommand(HostPort server, boolean hasLeader) {
        return environment.credentials().name(linkTo(server), "CONTROL");
    }

    private LinkId.ToNode linkTo(HostPort server) {
        return views.master()
                .linkTo(Objects.requireNonNullElse(views.monitored(server), Address.of(server.host(), server.port())));
    }

    @Override
    public Monitor.View view() {
        Master master = views.master();
        State state = environment.state().get();
        Rules rules = environment.rules().get();
        Set<String> nodes = new LinkedHashSet<>();
        List<String> replicas = new ArrayList<>();
        String host = rules.announceIp();
        for (Address address : views.monitored()) {
            nodes.add(GroupViews.text(address));
            host = host != null
                    ? host
                    : environment.links().localHost(master.linkTo(address)).orElse(null);
        }
        for (Replica replica : master.replicas()) {
            if (replica.node().role() == Info.Role.REPLICA) {
                replicas.add(GroupViews.text(replica.address()));
            }
        }
        MonitoredServer own = master.node();
        QuorumView view = master.quorum();
        return new Monitor.View(
                state.myId(),
                host == null ? "" : host + ":" + rules.announcePort(),
                master.failover().inProgress() ? "" : own.address().toString(),
                state.currentEpoch(),
                view != null
                                && own.address().equals(view.master())
                                && own.health().down()
                                && !state.tilt()
                        ? view.epoch()
                        : 0,
                own.role() == Info.Role.MASTER ? GroupViews.text(own.address()) : null,
                replicas,
                nodes,
                List.copyOf(sentinels().keySet()));
    }

    @Override
    public Watch watch() {
        Master master = views.master();
        Rules rules = environment.rules().get();
        Map<String, String> sentinels = new HashMap<>();
        Set<String> down = new HashSet<>();
        sentinels.put(environment.state().get().myId(), rules.announceIp() + ":" + rules.announcePort());
        sentinels().forEach((address, runId) -> sentinels.put(runId, address));
        for (KnownSentinel sentinel : master.sentinels()) {
            if (sentinel.health().down()) {
                down.add(sentinel.runId());
            }
        }
        return new Watch(
                GroupViews.text(master.currentAddress()),
                master.configEpoch(),
                master.settings().quorum(),
                views.monitored().stream().map(GroupViews::text).toList(),
                sentinels,
                down);
    }

    @Override
    public void forget(String runId, Group.Member host) {
        Master master = views.master();
        boolean replaced = sentinels().entrySet().stream()
                .anyMatch(other ->
                        host.hasAddress(other.getKey()) && !other.getValue().equals(runId));
        String server = host.server();
        Address monitored = server == null || replaced ? null : views.monitored(HostPort.parse(server));
        if ((master.sentinels().has(runId) || monitored != null)
                && !host.hasAddress(view().address())
                && loop.nowMs() >= forgetDueMs) {
            forgetDueMs = loop.nowMs() + FORGET_MS;
            environment.events().accept(at -> new Event.HostRemoved(at, master.name(), runId, monitored));
        }
    }

    @Override
    public long downAfterMs() {
        return views.master().settings().downAfterMs();
    }

    @Override
    public long expectedPauseMs() {
        return expectedPause.millis(loop.nowMs());
    }

    @Override
    public String zone() {
        return environment.zone();
    }

    @Override
    public void opinionReceived(String runId, boolean down) {
        Master master = views.master();
        environment
                .events()
                .accept(at -> new Event.OpinionReceived(at, master.name(), runId, master.currentAddress(), down));
    }

    @Override
    public void groupChanged() {
        views.publish();
        ClusterMap map = mode.map();
        // The map of a group of nodes lists each server before it starts.
        boolean complete = map != null
                && (map.group() != null
                        || (map.onlyShard().inSync().size() == views.monitored().size()
                                && map.onlyShard().inSync().size() > 1));
        if (mode.isActive() && !complete && loop.nowMs() >= discoveryDueMs) {
            discoveryDueMs = loop.nowMs() + DISCOVERY_MS;
            LinkId.ToNode link = views.master().linkTo(views.master().node().address());
            if (environment.links().pendingCommands(link) <= 1) {
                environment.links().briefInfo(link, Info.Role.MASTER);
            }
        }
    }

    QuorumStatus status() {
        long onBus = mode.peers().stream()
                .filter(peer -> channel.isOnBus(HostPort.parse(peer.address())))
                .count();
        return new GroupStatus(mode).describe(views.master().quorum() != null, onBus);
    }

    Future<Void> resign() {
        return member.resign();
    }

    /** Stops voting. All files stay. */
    Future<Void> close() {
        loop.stop();
        return mode.controller.close();
    }
}
