package dev.vedette.consensus;

import dev.vedette.consensus.Envelope.Kind;
import dev.vedette.consensus.VoterStatus.Role;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapChange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A process's part in the Raft group that replicates the map. It starts as a spare, which loads no Ratis class, and
 * becomes a voter through {@link #found} or when a leader adds it.
 *
 * <p>Call all methods on the context given to {@link #open}. None of them blocks, and all futures and notifications
 * complete on that context.
 */
public final class ConsensusMember {

    private static final long TICK_MS = 100;
    private static final long SPARE_TICK_MS = 500;
    private static final long REQUEST_TIMEOUT_MS = 3_000;
    private static final long MEMBERSHIP_TIMEOUT_MS = 15_000;
    private static final long MAINTENANCE_PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** Receives notifications on the member's context. */
    public interface Listener {

        /**
         * Receives committed maps in order. Versions may be skipped, and after a restart the first maps may be older
         * than ones that were delivered before.
         */
        void onMap(ClusterMap map);

        /** Receives the status when it has changed. */
        void onStatus(VoterStatus status);
    }

    private final Context context;
    private final Listener listener;
    private final Peers peers;
    private final Workers workers;
    private final Lifecycle lifecycle;
    private final AtomicBoolean refreshQueued = new AtomicBoolean();
    private final ElectionBackoff backoff = new ElectionBackoff();
    private String address;
    private @Nullable ClusterMap map;
    private VoterStatus status = VoterStatus.inactive(null);
    private long timer = -1;
    private boolean closed;
    private long maintainedNs = System.nanoTime();
    private long contactNs = System.nanoTime();
    private @Nullable Voter lastContact;
    private boolean restarting;
    private boolean recordingVoters;
    private boolean changingVoters;

    private ConsensusMember(Context context, Path directory, String address, Carrier carrier, Listener listener) {
        this.context = context;
        this.address = address;
        this.listener = listener;
        this.peers = new Peers(context, carrier, this::self, this::voteReplied);
        this.workers = new Workers(context);
        this.lifecycle = new Lifecycle(directory, this::sender, this::queueRefresh);
    }

    /**
     * Opens the directory, creating it if necessary, and resumes voting if it holds a group. Unusable files do not fail
     * the future; they give the role {@link Role#FAILED}. The listener is first called after the future has completed.
     *
     * @param address this member's address, in the form that the carrier uses
     */
    public static Future<ConsensusMember> open(
            Context context, Path directory, String address, Carrier carrier, Listener listener) {
        ConsensusMember member = new ConsensusMember(context, directory, address, carrier, listener);
        return member.workers.run(member.lifecycle::open).map(opened -> {
            member.status = member.currentStatus();
            member.scheduleTick();
            context.runOnContext(v -> {
                listener.onStatus(member.status);
                member.refresh();
            });
            return member;
        });
    }

    /** Returns this member's id and address. The id changes when the member leaves a group or loses its files. */
    public Voter self() {
        return new Voter(lifecycle.state().id(), address);
    }

    /** Changes the address that this member announces with each request. */
    public void setAddress(String newAddress) {
        address = newAddress;
    }

    /** Returns this member's description, as {@link #identify} returns it to others. */
    public Identity identity() {
        Lifecycle.State state = lifecycle.state();
        Founding founding = state.founding();
        return new Identity(
                new Voter(state.id(), address),
                founding == null ? null : founding.clusterId(),
                founding == null ? 0 : founding.map().generation(),
                state.error() != null);
    }

    /** Returns the newest committed map that this member knows, or null if it is not a voter. */
    public @Nullable ClusterMap map() {
        return map;
    }

    /** Returns the status, which is at most 100 ms old. */
    public VoterStatus status() {
        return status;
    }

    /** Queries the member at an address. If it is a voter of this group that has moved, its new address is adopted. */
    public Future<Identity> identify(String peerAddress) {
        return peers.send(new Voter("", peerAddress), Kind.IDENTIFY, "", Buffer.buffer(), REQUEST_TIMEOUT_MS)
                .map(reply -> Payloads.identity(reply, peerAddress))
                .onSuccess(identity -> peers.learn(identity.voter()));
    }

    /**
     * Starts a group. Call it with the same founding on each voter that it names; the first leader also reaches those
     * that were missed. Idempotent. A newer generation of the same cluster replaces this member's group. Fails if the
     * founding does not name this member's id, or if the member belongs to any other group.
     */
    public Future<Void> found(Founding founding) {
        String id = self().id();
        if (!founding.voters().containsKey(id)) {
            return Future.failedFuture(new ConsensusException("the founding does not name voter " + id));
        }
        return enter(founding, id);
    }

    /**
     * Commits a change through the leader, retrying through an election.
     *
     * @return a future that fails if the outcome is unknown: the change may still be committed later
     */
    public Future<Verdict> propose(MapChange change) {
        return toLeader(Kind.PROPOSE, Payloads.change(change), REQUEST_TIMEOUT_MS)
                .map(Payloads::verdict);
    }

    /**
     * Adds a spare, removes a voter, or replaces one with the other in a single step. Idempotent. The map's voters
     * follow shortly afterwards, and a removed voter becomes a spare once it reaches the leader.
     */
    public Future<Void> changeVoters(@Nullable Voter add, @Nullable String removeId) {
        JsonObject request = JsonObject.of("remove", removeId);
        if (add != null) {
            request.put("add", add.id()).put("address", add.address());
        }
        return toLeader(Kind.CHANGE_VOTERS, request.toBuffer(), MEMBERSHIP_TIMEOUT_MS)
                .mapEmpty();
    }

    /** Deletes this member's group and makes it a spare with a new id. The other voters are not notified. */
    public Future<Void> leave() {
        String id = self().id();
        return workers.run(() -> lifecycle.leave(id)).andThen(done -> refresh());
    }

    /** Stops Ratis and all threads. The directory is kept. */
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
        if (request.kind() == Kind.IDENTIFY) {
            return Future.succeededFuture(Payloads.identity(identity()));
        }
        if (!request.toId().equals(state.id())) {
            throw new ConsensusException("voter " + request.toId() + " no longer exists at " + address);
        }
        if (request.kind() == Kind.JOIN) {
            contacted(request.from());
            return enter(Payloads.founding(request.payload()), state.id()).map(Buffer.buffer());
        }
        RaftReplica replica = state.replica();
        if (replica == null || !request.groupId().equals(state.groupId())) {
            throw new ConsensusException(address + " is not a running voter of this group");
        }
        peers.learn(request.from());
        return switch (request.kind()) {
            case PROPOSE, CHANGE_VOTERS -> lead(request.kind(), request.payload());
            case CHECK_MEMBERSHIP ->
                Future.succeededFuture(
                        JsonObject.of("removed", isRemoved(replica, request)).toBuffer());
            default -> {
                if (request.kind() != Kind.REQUEST_VOTE) {
                    contacted(request.from());
                }
                yield workers.call(() -> replica.handle(request.kind(), request.payload()));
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
            var _ = Payloads.change(payload.getBytes());
            return workers.await(() -> replica.propose(payload));
        }
        if (changingVoters) {
            throw new ConsensusException("another change of the voters is in progress");
        }
        JsonObject request = payload.toJsonObject();
        Voter add =
                request.containsKey("add") ? new Voter(request.getString("add"), request.getString("address")) : null;
        changingVoters = true;
        return (add == null ? Future.succeededFuture() : invite(add, founding))
                .compose(joined -> workers.await(() -> replica.changeVoters(add, request.getString("remove"))))
                .andThen(done -> {
                    changingVoters = false;
                    refresh();
                });
    }

    private Future<?> invite(Voter voter, Founding founding) {
        return peers.send(voter, Kind.JOIN, "", Payloads.founding(founding), MEMBERSHIP_TIMEOUT_MS / 2);
    }

    /** Only an up-to-date leader can tell that a voter is out of the group for good. */
    private boolean isRemoved(RaftReplica replica, Envelope request) {
        VoterStatus now = replica.status();
        String id = request.from().id();
        return now.role() == Role.LEADER
                && now.term() >= request.payload().toJsonObject().getLong("term")
                && !changingVoters
                && replica.membershipIsStable()
                && now.voters().stream().noneMatch(voter -> voter.id().equals(id));
    }

    private CarrierRpc.Sender sender(String groupId) {
        return (to, kind, payload, timeoutMs) -> {
            CompletableFuture<Buffer> reply = new CompletableFuture<>();
            context.runOnContext(v -> peers.send(to, kind, groupId, payload, timeoutMs)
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
        if (newest != null && mapChanged) {
            listener.onMap(newest);
        }
        if (statusChanged) {
            listener.onStatus(now);
        }
        if (replica != null && newest != null && now.role() == Role.LEADER) {
            recordVoters(replica, newest, false);
        }
    }

    private VoterStatus currentStatus() {
        Lifecycle.State state = lifecycle.state();
        RaftReplica replica = state.replica();
        String failure = replica == null ? null : replica.failure();
        String error = failure == null ? state.error() : lifecycle.unusable(failure);
        if (error != null || state.founding() == null) {
            return VoterStatus.inactive(error);
        }
        if (replica == null || !replica.isRunning()) {
            return new VoterStatus(Role.FOLLOWER, null, status.term(), status.voters(), Map.of(), null);
        }
        VoterStatus raw = replica.status();
        Voter leader = raw.leader();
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
        List<String> addresses =
                status.voters().stream().map(Voter::address).sorted().toList();
        if (!recordingVoters
                && replica.membershipIsStable()
                && (evenIfEqual || !current.voters().equals(addresses))) {
            recordingVoters = true;
            Buffer change = Payloads.change(new MapChange.SetVoters(addresses));
            workers.await(() -> replica.propose(change)).onComplete(done -> recordingVoters = false);
        }
    }

    private void scheduleTick() {
        timer = context.owner().setTimer(status.role() == Role.SPARE ? SPARE_TICK_MS : TICK_MS, id -> {
            scheduleTick();
            tick();
        });
    }

    private void tick() {
        refresh();
        lifecycle.timeoutFactor =
                backoff.update(status.term(), status.role() == Role.FOLLOWER && status.leader() != null, nowMs());
        if (closed || System.nanoTime() - maintainedNs < MAINTENANCE_PERIOD_NS) {
            return;
        }
        maintainedNs = System.nanoTime();
        Lifecycle.State state = lifecycle.state();
        RaftReplica replica = state.replica();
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
            } else if (System.nanoTime() - contactNs > MAINTENANCE_PERIOD_NS) {
                if (lastContact != null) {
                    known.add(lastContact);
                }
                known.forEach(voter -> checkMembership(voter, state));
            }
        }
        // Ratis reads its timeouts only when it starts.
        boolean needsRestart = replica == null
                ? state.error() != null && !state.damaged()
                : !replica.isRunning() || replica.timeoutFactor != lifecycle.timeoutFactor;
        if (needsRestart && !restarting) {
            restarting = true;
            workers.run(lifecycle::open).onComplete(done -> restarting = false);
        }
    }

    private void voteReplied(long roundTripMs) {
        if (status.leader() == null) {
            backoff.voteReplied(roundTripMs, nowMs());
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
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
        Buffer query = JsonObject.of("term", status.term()).toBuffer();
        long askedNs = contactNs;
        peers.send(other, Kind.CHECK_MEMBERSHIP, state.groupId(), query, REQUEST_TIMEOUT_MS)
                .onSuccess(reply -> {
                    if (reply.toJsonObject().getBoolean("removed")
                            && contactNs == askedNs
                            && self().id().equals(state.id())) {
                        var _ = leave();
                    }
                });
    }
}
