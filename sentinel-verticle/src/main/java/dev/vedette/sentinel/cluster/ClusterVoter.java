package dev.vedette.sentinel.cluster;

import dev.vedette.bus.cluster.ClusterBus;
import dev.vedette.bus.local.ClusterNode;
import dev.vedette.consensus.ConsensusMember;
import dev.vedette.consensus.Identity;
import dev.vedette.consensus.VoterStatus;
import dev.vedette.sentinel.control.BusCarrier;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The control plane of one cluster-mode server. It serves the cluster port, executes the CLUSTER commands that involve
 * other nodes, and votes when the leader chooses it. Its public methods are thread-safe.
 */
public final class ClusterVoter {

    private static final long TICK_MS = 1_000;

    /** A node that no voter has polled for this long searches for them. */
    private static final long UNPOLLED_MS = 2_000;

    /** A voter whose node has been reset keeps voting for this long, so that its former cluster can replace it first. */
    private static final long LINGER_MS = 10_000;

    private final ClusterNode node;
    private final Logger log;
    private final ControlRelay relay;
    private final Peers peers;
    private final ClusterPort port;
    private final Promise<Parts> opened = Promise.promise();
    private @Nullable MessageConsumer<ToVoter> consumer;
    private @Nullable Supervisor supervisor;
    private @Nullable BusCarrier carrier;
    private @Nullable Hazelcast hazelcast;
    private String busName = "";
    private VoterStatus.Role role = VoterStatus.Role.SPARE;
    private @Nullable String loggedError;
    private long timer = -1;
    private long memberSeenMs = Timing.nowMs();

    /** The components that need the Raft directory to be open. */
    private record Parts(
            ConsensusMember member,
            Voters voters,
            AddressBook addresses,
            Admission admission,
            Recovery recovery,
            ManualFailover failover) {}

    private record Hazelcast(ClusterBus bus, Context context, Supplier<List<String>> servers) {}

    private ClusterVoter(ClusterNode node, Logger log) {
        this.node = node;
        this.log = log;
        this.relay = new ControlRelay(node);
        this.peers = new Peers(node);
        this.port = new ClusterPort(node, this::execute, log);
    }

    /**
     * Opens the Raft directory and the cluster port, on the node's context.
     *
     * @return a future that fails with a {@link ClusterPortException} if the port cannot be opened
     */
    public static Future<ClusterVoter> start(ClusterNode node, NodeAddresses addresses, Logger log) {
        return on(node.context(), () -> {
            ClusterVoter voter = new ClusterVoter(node, log);
            return voter.open(addresses)
                    .recover(failure -> voter.close().transform(closed -> Future.failedFuture(failure)))
                    .map(voter);
        });
    }

    private static <T> Future<T> on(Context context, Supplier<Future<T>> action) {
        Promise<T> result = Promise.promise();
        context.runOnContext(
                v -> Future.succeededFuture().compose(w -> action.get()).onComplete(result));
        return result.future();
    }

    private Future<Void> open(NodeAddresses addresses) {
        consumer = node.context()
                .owner()
                .eventBus()
                .localConsumer(
                        addresses.voter(),
                        message -> opened.future()
                                .compose(parts -> execute(parts, message.body()))
                                .onSuccess(message::reply)
                                .onFailure(failure -> message.fail(0, String.valueOf(failure.getMessage()))));
        ConsensusMember.open(
                        node.context(),
                        node.raftDirectory(),
                        ownAddress(),
                        (to, request) -> peers.sendRaft(to.address(), request),
                        new Changes())
                .map(this::assemble)
                .onComplete(opened);
        return opened.future().compose(parts -> port.open());
    }

    private Parts assemble(ConsensusMember member) {
        Voters voters = new Voters(node, member, peers);
        AddressBook addresses = new AddressBook(node, member, peers);
        Recovery recovery = new Recovery(node, member, peers, voters, addresses, log);
        Parts parts = new Parts(
                member,
                voters,
                addresses,
                new Admission(node, member, peers, voters),
                recovery,
                new ManualFailover(node, peers, voters, recovery, log));
        Introduction.serve(peers, node);
        peers.serveRaft(member::receive);
        peers.serve(
                Suspicions.TOPIC,
                (request, host) ->
                        Future.succeededFuture(supervisor == null ? new Suspicions.View(Map.of()) : supervisor.view()));
        node.onMap(() -> node.context().runOnContext(v -> {
            parts.failover().onMap();
            followAddress(member);
        }));
        timer = node.context().owner().setPeriodic(TICK_MS, id -> tick(parts));
        return parts;
    }

    private String ownAddress() {
        return Peers.addressOf(node.report().endpoint());
    }

    private Future<Buffer> execute(List<String> words, String peerHost) {
        String name = words.getFirst();
        if (name.equals(ControlRelay.CONTROL) || name.equals(ControlRelay.OBSERVE)) {
            return relay.execute(words);
        }
        if (words.size() == 4 && name.equals("SENTINEL") && words.get(1).equals("VOTER")) {
            return peers.receive(words.get(2), Buffer.buffer(ByteText.bytes(words.get(3))), peerHost);
        }
        return Future.failedFuture("this is the cluster port, which serves only other nodes; use the client port");
    }

    private Future<String> execute(Parts parts, ToVoter request) {
        return switch (request) {
            case ToVoter.Meet meet ->
                new Meeting(
                                node,
                                peers,
                                parts.admission(),
                                parts.addresses(),
                                log,
                                meet.host() + ":" + meet.clusterPort())
                        .start();
            case ToVoter.Failover failover -> parts.failover().start(failover.mode());
            case ToVoter.RecoverVoters recover -> parts.recovery().recoverVoters(recover.force());
            case ToVoter.RecoverShard recover -> parts.recovery().recoverShard(recover.force());
            case ToVoter.Status _ -> StatusText.of(node, parts.member().status(), parts.voters());
            case ToVoter.Discover _ ->
                Future.succeededFuture(String.join(
                        "", discovered().stream().map(server -> server + "\n").toList()));
        };
    }

    private List<String> discovered() {
        return hazelcast == null ? List.of() : hazelcast.servers().get();
    }

    private final class Changes implements ConsensusMember.Listener {

        @Override
        public void onMap(ClusterMap map) {
            Parts parts = opened.future().result();
            Supervisor current = supervisor;
            if (current == null || !current.follows(map)) {
                stopSupervising();
                current = new Supervisor(node, parts.member(), peers, parts.addresses(), map, log);
                supervisor = current;
            }
            current.onMap(map);
        }

        @Override
        public void onStatus(VoterStatus status) {
            if (status.error() != null && !status.error().equals(loggedError)) {
                log.log(Level.WARNING, status.error());
            }
            loggedError = status.error();
            if (status.role() != role && status.role() != VoterStatus.Role.FAILED) {
                log.log(
                        Level.INFO,
                        switch (status.role()) {
                            case LEADER -> "This node leads the cluster's voters in term " + status.term();
                            case FOLLOWER -> "This node is one of the cluster's voters";
                            default -> "This node is no longer a voter";
                        });
            }
            role = status.role();
            if (opened.future().result().member().map() == null) {
                stopSupervising();
            } else if (supervisor != null) {
                supervisor.decideSoon();
            }
        }
    }

    private void stopSupervising() {
        if (supervisor != null) {
            supervisor.close();
            supervisor = null;
        }
    }

    private void tick(Parts parts) {
        ClusterMap map = node.map();
        followAddress(parts.member());
        if (map == null || parts.admission().isFounding()) {
            return;
        }
        leaveIfOutdated(parts.member(), map);
        if (node.isLone() || relay.sinceContactMs() < UNPOLLED_MS) {
            return;
        }
        parts.addresses().search(map, discovered());
        // The last node of a cluster has the only map, so it needs no operator to replace its voters.
        boolean last = map.nodes().keySet().equals(Set.of(node.report().nodeId()));
        // A group of one needs no majority. It is only starting, as after the first MEET.
        boolean starting =
                parts.member().status().voters().equals(List.of(parts.member().self()));
        if (last && !starting && relay.sinceContactMs() > 2 * UNPOLLED_MS) {
            var _ = parts.recovery().recoverVoters(true);
        }
    }

    /** Leaves a group that a recovery has replaced, or whose cluster this node has left. */
    private void leaveIfOutdated(ConsensusMember member, ClusterMap map) {
        Identity identity = member.identity();
        boolean sameCluster = Objects.equals(identity.clusterId(), map.clusterId());
        if (identity.clusterId() == null || (sameCluster && identity.generation() >= map.generation())) {
            memberSeenMs = Timing.nowMs();
        } else if (sameCluster || Timing.nowMs() - memberSeenMs > LINGER_MS) {
            var _ = member.leave();
        }
    }

    /** Keeps the voter's address, and its name on the clustered event bus, equal to the node's. */
    private void followAddress(ConsensusMember member) {
        String address = ownAddress();
        member.setAddress(address);
        if (hazelcast != null && !address.equals(busName) && !address.startsWith(":")) {
            if (carrier != null) {
                carrier.close();
            }
            busName = address;
            carrier = new BusCarrier(
                    hazelcast.bus(),
                    hazelcast.context(),
                    node.context(),
                    address,
                    () -> node.encryption() != null || node.refusal(List.of(), true) != null,
                    (topic, body) -> topic.equals(Peers.RAFT)
                            ? member.receive(body)
                            : Future.failedFuture("not a Raft message"));
            peers.channel.use(carrier);
        }
    }

    /**
     * Adds the clustered event bus as a second carrier of Raft messages, and Hazelcast as a source of addresses.
     *
     * @param busContext a context of the clustered Vert.x instance
     * @param servers returns the {@code host:port} of each server in the Hazelcast cluster, without blocking
     */
    public void join(ClusterBus bus, Context busContext, Supplier<List<String>> servers) {
        node.context().runOnContext(v -> hazelcast = new Hazelcast(bus, busContext, servers));
    }

    /** Closes the port and all connections, and ends the Raft threads. */
    public Future<Void> stop() {
        return on(node.context(), this::close);
    }

    private Future<Void> close() {
        node.context().owner().cancelTimer(timer);
        stopSupervising();
        Future<Void> raft = opened.future().compose(parts -> parts.member().close());
        peers.close();
        return Future.join(raft, port.close(), Objects.requireNonNull(consumer).unregister())
                .mapEmpty();
    }
}
