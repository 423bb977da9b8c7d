package dev.vedette.consensus;

import dev.vedette.consensus.Envelope.Kind;
import dev.vedette.controller.Identity;
import dev.vedette.controller.Log;
import dev.vedette.controller.Verdict;
import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.controller.VoterStatus.Role;
import dev.vedette.file.Fsync;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The controller's {@link Log} on Apache Ratis. A spare loads no Ratis class. Call all methods on the given context, on which all futures and
 * notifications complete.
 */
public final class ConsensusMember implements Log {

    private static final long TICK_MS = 100;
    private static final long REST_TICK_MS = 500;

    /** The time without an election or a change of status after which the group counts as steady. */
    private static final long STEADY_NS = TimeUnit.SECONDS.toNanos(20);

    /** The time in which all voters begin or end a rest, and so agree on their timeouts. */
    private static final long REST_AGREED_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long MAINTENANCE_PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long the status keeps the former leader once an election has begun. Commands then wait for a quick one, and are not refused. */
    private static final long SUCCESSION_NS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final Context context;
    private final Path directory;
    private final long requestTimeoutMs;
    private final boolean hasShortTimeout;
    private final Peers peers;
    private final Workers workers;
    private final SlowRequests slowRequests;
    private final Lifecycle lifecycle;
    private final AtomicBoolean refreshQueued = new AtomicBoolean();
    private final Map<Buffer, Future<Buffer>> uncommitted = new HashMap<>();
    private final Map<Buffer, Future<Buffer>> proposed = new HashMap<>();
    private final Map<Voter, Future<Buffer>> invitations = new HashMap<>();
    private Runnable changed = () -> {};
    private @Nullable String suspension;
    private String address = "";
    private @Nullable ClusterMap map;
    private VoterStatus status = VoterStatus.inactive(null);
    private long timer = -1;
    private boolean closed;
    private long maintainedNs = System.nanoTime();
    private long contactNs = System.nanoTime();
    private long changedNs = System.nanoTime();

    /** The term in which a follower has missed this leader's heartbeats. */
    private long challengedTerm = -1;

    private long campaignTerm;

    /** When Ratis last knew its leader. */
    private long ledNs;

    private @Nullable Voter lastContact;
    private boolean resting;
    private long restChangedNs = System.nanoTime();
    private boolean restarting;
    private boolean recordingVoters;
    private boolean changingVoters;

    /** @param electionTimeoutMs the shortest time without a heartbeat after which a follower starts an election */
    public ConsensusMember(Context context, Path directory, long electionTimeoutMs, Carrier carrier) {
        this(context, directory, electionTimeoutMs, carrier, Fsync::path);
    }

    ConsensusMember(
            Context context, Path directory, long electionTimeoutMs, Carrier carrier, DirectorySync.Call fsync) {
        this.context = context;
        this.directory = directory;
        requestTimeoutMs = Math.max(3_000, 6 * electionTimeoutMs);
        hasShortTimeout = electionTimeoutMs <= ElectionTimeout.SHORT_MS;
        peers = new Peers(context, carrier, this::self);
        workers = new Workers(context);
        slowRequests = new SlowRequests(context.owner());
        lifecycle = new Lifecycle(directory, electionTimeoutMs, this::sender, fsync, this::queueRefresh);
    }

    @Override
    public Future<Void> open(Runnable listener) {
        changed = listener;
        return workers.run(lifecycle::open).andThen(_ -> {
            if (!closed) {
                scheduleTick();
                refresh();
                changed.run();
            }
        });
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void suspend(@Nullable String reason) {
        suspension = reason;
        refresh();
    }

    private Voter self() {
        return new Voter(lifecycle.state().id(), address);
    }

    @Override
    public void setAddress(String newAddress) {
        address = newAddress;
    }

    @Override
    public Identity identity() {
        Lifecycle.State state = lifecycle.state();
        Founding founding = state.founding();
        return new Identity(
                new Voter(state.id(), address),
                founding == null ? null : founding.clusterId(),
                founding == null ? 0 : founding.map().generation(),
                state.error() != null,
                FeatureLevel.LATEST);
    }

    @Override
    public @Nullable ClusterMap map() {
        return map;
    }

    @Override
    public VoterStatus status() {
        return status;
    }

    @Override
    public Future<Identity> identify(String peerAddress) {
        return peers.send(new Voter("", peerAddress), Kind.IDENTIFY, "", Buffer.buffer(), requestTimeoutMs)
                .map(reply -> Payloads.read(reply, Payloads.Self.class))
                .map(it -> new Identity(
                        new Voter(it.id(), peerAddress),
                        it.clusterId(),
                        it.generation(),
                        it.failed(),
                        it.featureLevel()))
                .onSuccess(identity -> peers.learn(identity.voter()));
    }

    @Override
    public Future<Void> found(Founding founding) {
        String id = self().id();
        if (!founding.voters().containsKey(id)) {
            return Future.failedFuture(new ConsensusException("the founding does not name voter " + id));
        }
        return enter(founding, id);
    }

    @Override
    public Future<Verdict> propose(MapChange change) {
        Buffer payload = Payloads.write(change);
        // The controller repeats open proposals. During a slow commit, the repeats would use up the carrier's
        // connections.
        Future<Buffer> reply =
                proposed.computeIfAbsent(payload, _ -> toLeader(Kind.PROPOSE, payload, requestTimeoutMs));
        return reply.andThen(_ -> proposed.remove(payload, reply))
                .map(verdict -> Payloads.read(verdict, Verdict.class));
    }

    @Override
    public Future<Void> changeVoters(@Nullable Voter add, @Nullable String removeId) {
        var request =
                new Payloads.VoterChange(add == null ? null : add.id(), add == null ? null : add.address(), removeId);
        return toLeader(Kind.CHANGE_VOTERS, Payloads.write(request), 5 * requestTimeoutMs)
                .mapEmpty();
    }

    /** Passes the leadership to another voter, so that stopping this one causes no election. Does nothing on a follower. */
    public Future<Void> resign() {
        RaftReplica replica = lifecycle.state().replica();
        return replica == null || status.role() != Role.LEADER
                ? Future.succeededFuture()
                : Future.succeededFuture(replica).map(RaftReplica::lastToReply).compose(this::transferLeadership);
    }

    @Override
    public Future<Void> transferLeadership(String voterId) {
        RaftReplica replica = lifecycle.state().replica();
        return replica == null
                ? Future.failedFuture(new ConsensusException("this process is not a voter"))
                : workers.await(() -> replica.transferLeadership(voterId))
                        .andThen(_ -> refresh())
                        .mapEmpty();
    }

    /** A longer election timeout than the default is the operator's choice, and keeps its meaning. */
    @Override
    public void campaign(long term) {
        RaftReplica replica = lifecycle.state().replica();
        if (replica != null && suspension == null && term > campaignTerm && hasShortTimeout) {
            campaignTerm = term;
            var _ = workers.run(() -> replica.campaign(term));
        }
    }

    @Override
    public void rest(boolean wanted) {
        RaftReplica replica = lifecycle.state().replica();
        resting = wanted && hasShortTimeout;
        restChangedNs = System.nanoTime();
        if (replica != null && !closed) {
            replica.timeout.rest(resting);
            context.owner().cancelTimer(timer);
            scheduleTick();
        }
    }

    @Override
    public Future<Void> leave() {
        String id = self().id();
        return workers.run(() -> lifecycle.leave(id)).andThen(done -> refresh());
    }

    @Override
    public Future<Void> close() {
        if (closed) {
            return Future.succeededFuture();
        }
        closed = true;
        context.owner().cancelTimer(timer);
        status = VoterStatus.inactive(null);
        return workers.run(lifecycle::close).andThen(done -> workers.close());
    }

    /** Handles a request that a {@link Carrier} has delivered. The future always succeeds; errors are in the reply. */
    public Future<Buffer> receive(Buffer request) {
        return Future.succeededFuture(request)
                .map(Envelope::decode)
                .compose(this::handle)
                .map(Envelope::reply)
                .otherwise(Envelope::errorReply);
    }

    private Future<Buffer> handle(Envelope request) {
        Lifecycle.State state = lifecycle.state();
        if (suspension != null || timer < 0) {
            throw new ConsensusException(address + " is waiting for its disk");
        }
        if (request.kind() == Kind.IDENTIFY) {
            Identity me = identity();
            var reply = new Payloads.Self(state.id(), me.clusterId(), me.generation(), me.failed(), me.featureLevel());
            return Future.succeededFuture(Payloads.write(reply));
        }
        if (!request.toId().equals(state.id())) {
            throw new ConsensusException("voter " + request.toId() + " no longer exists at " + address);
        }
        RaftReplica replica = state.replica();
        if (replica != null && (request.kind() == Kind.APPEND_ENTRIES || request.kind() == Kind.POLL)) {
            replica.timeout.heartbeat(request.from().id());
        }
        if (request.kind() == Kind.POLL) {
            return slowRequests.poll(request.payload());
        }
        if (request.kind() == Kind.JOIN) {
            contacted(request.from());
            Founding founding = Payloads.read(request.payload(), Founding.class);
            return slowRequests.run(request, () -> enter(founding, state.id()).map(Buffer.buffer()));
        }
        if (replica == null || !request.groupId().equals(state.groupId())) {
            throw new ConsensusException(address + " is not a running voter of this group");
        }
        peers.learn(request.from());
        return switch (request.kind()) {
            case PROPOSE, CHANGE_VOTERS -> lead(request.kind(), request.payload());
            case CHECK_MEMBERSHIP ->
                Future.succeededFuture(Payloads.write(new Payloads.Membership(isRemoved(replica, request))));
            default -> {
                if (request.kind() != Kind.REQUEST_VOTE) {
                    contacted(request.from());
                } else if (status.role() == Role.LEADER) {
                    challengedTerm = status.term();
                }
                yield slowRequests.run(
                        request, () -> workers.call(() -> replica.handle(request.kind(), request.payload())));
            }
        };
    }

    private void contacted(Voter leader) {
        lastContact = leader;
        contactNs = System.nanoTime();
    }

    private Future<Void> enter(Founding founding, String id) {
        return workers.run(() -> lifecycle.enter(founding, id)).andThen(done -> {
            contactNs = System.nanoTime();
            refresh();
        });
    }

    private Future<Buffer> toLeader(Kind kind, Buffer payload, long timeoutMs) {
        return LeaderRequest.run(
                context.owner(),
                this::status,
                leader -> leader.id().equals(self().id())
                        ? Future.succeededFuture().compose(v -> lead(kind, payload))
                        : peers.send(leader, kind, lifecycle.state().groupId(), payload, timeoutMs),
                timeoutMs);
    }

    /** Executes a request that only the leader can. */
    private Future<Buffer> lead(Kind kind, Buffer payload) {
        Lifecycle.State state = lifecycle.state();
        RaftReplica replica = state.replica();
        Founding founding = state.founding();
        if (replica == null || founding == null || replica.status().role() != Role.LEADER) {
            throw new ConsensusException("it is not the leader");
        }
        if (kind == Kind.PROPOSE) {
            // An entry that cannot be parsed would stop every voter.
            var _ = Payloads.read(payload, MapChange.class);
            // Every voter repeats an open proposal. Appending each repeat would slow a busy leader down further.
            Future<Buffer> verdict =
                    uncommitted.computeIfAbsent(payload, _ -> workers.await(() -> replica.propose(payload)));
            verdict.timeout(LeaderRequest.EXTENSION * requestTimeoutMs, TimeUnit.MILLISECONDS)
                    .onComplete(_ -> uncommitted.remove(payload, verdict));
            return verdict;
        }
        if (changingVoters) {
            throw new ConsensusException("another change of the voters is in progress");
        }
        Payloads.VoterChange request = Payloads.read(payload, Payloads.VoterChange.class);
        Voter add = request.add() == null ? null : new Voter(request.add(), Objects.requireNonNull(request.address()));
        changingVoters = true;
        return (add == null ? Future.succeededFuture() : invite(add, founding))
                .compose(joined -> workers.await(() -> replica.changeVoters(add, request.remove())))
                .andThen(done -> {
                    changingVoters = false;
                    refresh();
                });
    }

    private Future<?> invite(Voter voter, Founding founding) {
        Future<Buffer> joined = invitations.computeIfAbsent(
                voter, _ -> sendPolled(voter, Kind.JOIN, "", Payloads.write(founding), 2 * requestTimeoutMs, () -> {}));
        return joined.onComplete(_ -> invitations.remove(voter, joined));
    }

    private Future<Buffer> sendPolled(
            Voter to, Kind kind, String groupId, Buffer payload, long timeoutMs, Runnable alive) {
        BiFunction<Kind, Buffer, Future<Buffer>> send = (type, body) -> suspension == null && !closed
                ? peers.send(to, type, groupId, body, timeoutMs)
                : Future.failedFuture(Objects.requireNonNullElse(suspension, "the voter has stopped"));
        return new PolledRequest(context.owner(), send, alive).run(kind, payload);
    }

    /** Only an up-to-date leader can tell that a voter is out of the group for good. */
    private boolean isRemoved(RaftReplica replica, Envelope request) {
        VoterStatus now = replica.status();
        Payloads.MembershipQuery query = Payloads.read(request.payload(), Payloads.MembershipQuery.class);
        return now.role() == Role.LEADER
                && now.term() >= query.term()
                && !changingVoters
                && replica.membershipIsStable()
                && !now.hasVoter(request.from().id());
    }

    private CarrierRpc.Sender sender(String groupId) {
        return (to, kind, payload, timeoutMs, alive) -> {
            CompletableFuture<Buffer> reply = new CompletableFuture<>();
            context.runOnContext(v -> sendPolled(to, kind, groupId, payload, timeoutMs, alive)
                    .onSuccess(reply::complete)
                    .onFailure(reply::completeExceptionally));
            return reply;
        };
    }

    private void queueRefresh() {
        if (refreshQueued.compareAndSet(false, true)) {
            context.runOnContext(v -> {
                refreshQueued.set(false);
                refresh();
            });
        }
    }

    /** Notifies the listener of a new map or status. */
    private void refresh() {
        if (closed || timer < 0) {
            return;
        }
        // Read the status first: a leader's map must be at least as new as its readiness.
        VoterStatus now = currentStatus();
        RaftReplica replica = lifecycle.state().replica();
        ClusterMap newest = replica == null ? null : replica.map();
        boolean mapChanged = newest != null && (map == null || map.version() != newest.version());
        boolean statusChanged = !now.sameAs(status);
        map = newest;
        status = now;
        if (mapChanged || statusChanged) {
            changedNs = System.nanoTime();
            changed.run();
        }
        if (replica != null && newest != null && now.role() == Role.LEADER) {
            recordVoters(replica, newest, false);
        }
    }

    private VoterStatus currentStatus() {
        Lifecycle.State state = lifecycle.state();
        RaftReplica replica = state.replica();
        String failure = replica == null ? null : replica.failure();
        String error = suspension != null ? suspension : failure == null ? state.error() : lifecycle.unusable(failure);
        if (error != null || state.founding() == null) {
            return VoterStatus.inactive(error);
        }
        if (replica == null || !replica.isRunning()) {
            return new VoterStatus(Role.FOLLOWER, null, status.term(), status.voters(), Map.of(), null);
        }
        VoterStatus raw = replica.status();
        Voter leader = raw.leader();
        if (leader != null) {
            ledNs = System.nanoTime();
        } else if (status.leader() != null && raw.term() > status.term() && System.nanoTime() - ledNs < SUCCESSION_NS) {
            return new VoterStatus(Role.FOLLOWER, status.leader(), status.term(), status.voters(), Map.of(), null);
        }
        return new VoterStatus(
                raw.role(),
                leader == null ? null : peers.locate(leader),
                raw.term(),
                raw.voters().stream().map(peers::locate).toList(),
                raw.unresponsive(),
                null);
    }

    /** Copies the voters' current addresses into the map. */
    private void recordVoters(RaftReplica replica, ClusterMap current, boolean evenIfEqual) {
        List<String> addresses = status.addresses();
        if (!recordingVoters
                && replica.membershipIsStable()
                && (evenIfEqual || !current.voters().equals(addresses))) {
            recordingVoters = true;
            Buffer change = Payloads.write(new MapChange.SetVoters(addresses));
            workers.await(() -> replica.propose(change)).onComplete(done -> recordingVoters = false);
        }
    }

    private void scheduleTick() {
        timer = context.owner().setTimer(status.role() == Role.SPARE || isSteady() ? REST_TICK_MS : TICK_MS, id -> {
            scheduleTick();
            tick();
        });
    }

    /** Returns whether Ratis's own heartbeats, at half the election timeout, have been enough for every voter. */
    private boolean isSteady() {
        RaftReplica replica = lifecycle.state().replica();
        return replica != null
                && status.leader() != null
                && status.unresponsive().isEmpty()
                && System.nanoTime() - restChangedNs > REST_AGREED_NS
                && (resting
                        || (status.term() != challengedTerm
                                && replica.timeout.toleratesHalfPeriod()
                                && System.nanoTime() - changedNs > STEADY_NS));
    }

    private void tick() {
        refresh();
        Lifecycle.State state = lifecycle.state();
        RaftReplica replica = state.replica();
        if (replica != null && status.role() == Role.LEADER && !isSteady()) {
            // Ratis's own heartbeat period follows the leader's timeout, which a follower may not share.
            replica.transport.announceCommit();
        }
        if (closed || suspension != null || System.nanoTime() - maintainedNs < MAINTENANCE_PERIOD_NS) {
            return;
        }
        maintainedNs = System.nanoTime();
        Founding founding = state.founding();
        if (replica != null && founding != null) {
            Set<Voter> known = new LinkedHashSet<>(status.voters());
            known.addAll(Voter.of(founding));
            peers.retain(known.stream().map(Voter::id).toList());
            if (status.role() == Role.LEADER) {
                inviteMissedFounders(founding);
                if (changingVoters) {
                    // Ratis learns a new voter's position only from a successful append. If that reply was lost, or
                    // the voter already has the whole log, it waits forever unless another entry follows.
                    recordVoters(replica, replica.map(), true);
                }
            } else if (!resting && System.nanoTime() - contactNs > MAINTENANCE_PERIOD_NS) {
                if (lastContact != null) {
                    known.add(lastContact);
                }
                known.forEach(voter -> checkMembership(voter, state));
            }
        }

        boolean needsRestart = replica == null ? state.error() != null && !state.damaged() : !replica.isRunning();
        if (needsRestart && !restarting) {
            restarting = true;
            workers.run(lifecycle::open).onComplete(done -> restarting = false);
        }
    }

    private void inviteMissedFounders(Founding founding) {
        for (Voter founder : Voter.of(founding)) {
            if (status.unresponsive().containsKey(founder.id())) {
                var _ = invite(founder, founding);
            }
        }
    }

    /** Finds out whether the silence means that this voter has been removed. */
    private void checkMembership(Voter other, Lifecycle.State state) {
        if (other.id().equals(state.id())) {
            return;
        }
        Buffer query = Payloads.write(new Payloads.MembershipQuery(status.term()));
        long askedNs = contactNs;
        peers.send(other, Kind.CHECK_MEMBERSHIP, state.groupId(), query, requestTimeoutMs)
                .onSuccess(reply -> {
                    if (Payloads.read(reply, Payloads.Membership.class).removed()
                            && contactNs == askedNs
                            && self().id().equals(state.id())) {
                        var _ = leave();
                    }
                });
    }
}
