package dev.vedette.membership;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import dev.vedette.net.HostNames;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The cluster manager of the event bus. Subscriber lookups go through {@link BusRoutes}.
 *
 * <p>When two partitions of a Hazelcast cluster merge, one is frozen and its members leave it one by one to join the
 * other. Vert.x would remove each leaving member's subscriptions. Those removals stall on other members that have left,
 * and complete in the merged cluster, where they delete the subscriptions that the member has just registered again.
 * This class therefore keeps migrating members as bus nodes, and cleans up only after those that never arrive.
 */
@SuppressWarnings(
        "UnsynchronizedOverridesSynchronized") // Hazelcast announces a merge while a clean-up may hold the lock
final class BusMembership extends HazelcastClusterManager {

    private static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int PROBES_PER_REPAIR = 5;

    /** Outlasts {@link BusRepair#JOIN_SECONDS_MAX}, after which the entries of a former member are removed. */
    private static final int SETTLED_REPAIRS = 9;

    private final Cluster cluster;
    /** The members that are moving to the merged cluster, by bus node ID. */
    private final Map<String, Member> moving = new ConcurrentHashMap<>();

    private final BusRepair repair = new BusRepair(this, new HazelcastEntries());
    private final KnownSubscribers known = new KnownSubscribers();
    private volatile @Nullable BusRoutes routes;

    BusMembership(HazelcastInstance hazelcast) {
        super(hazelcast);
        this.cluster = hazelcast.getCluster();
    }

    // ------------------------------------------------------------------ subscribers

    @Override
    public void registrationListener(RegistrationListener bus) {
        routes = new BusRoutes(known, bus);
        super.registrationListener(routes());
    }

    private BusRoutes routes() {
        return Objects.requireNonNull(routes, "the event bus has not started");
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> result) {
        routes().lookUp(address, result, listed -> super.getRegistrations(address, listed));
    }

    @Override
    public void addRegistration(String address, RegistrationInfo own, Completable<Void> result) {
        repair.subscribed(address, own);
        super.addRegistration(address, own, result);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo own, Completable<Void> result) {
        repair.unsubscribed(own);
        known.remove(address, own);
        super.removeRegistration(address, own, result);
    }

    @Override
    public void setNodeInfo(NodeInfo own, Completable<Void> result) {
        routes().locate(getNodeId(), own);
        super.setNodeInfo(own, result);
        Thread.ofPlatform().daemon().name("vedette-bus-routes").start(() -> maintainRoutes(own));
    }

    /** Returns the host as an IP address, so that the bus does not resolve a name on its event loop. */
    @Override
    public void getNodeInfo(String node, Completable<NodeInfo> result) {
        Future.<NodeInfo>future(announced -> getAnnouncedInfo(node, announced))
                .compose(info -> Future.fromCompletionStage(HostNames.SHARED.resolve(info.host()))
                        .map(found -> new NodeInfo(found.getFirst().getHostAddress(), info.port(), info.metadata())))
                .onComplete(result);
    }

    private void getAnnouncedInfo(String node, Completable<NodeInfo> result) {
        NodeInfo remembered = known.placeOf(node);
        if (remembered != null) {
            result.succeed(remembered);
            return;
        }
        super.getNodeInfo(node, (info, failure) -> {
            if (failure == null) {
                routes().locate(node, info);
            }
            result.complete(info, failure);
        });
    }

    private void maintainRoutes(NodeInfo own) {
        Future<Void> repaired = Future.succeededFuture();
        SettledMembers settled = new SettledMembers(SETTLED_REPAIRS);
        for (long round = 1; isActive(); round++) {
            try {
                if (round % PROBES_PER_REPAIR == 0
                        && !settled.skipsRound(
                                cluster.getMembers(),
                                repaired.succeeded() && known.inDoubt().isEmpty())
                        && repaired.isComplete()) {
                    repaired = Future.<Void>future(result -> super.setNodeInfo(own, result))
                            .compose(_ -> repair.run(known.addresses()));
                }
                routes().probe();
                known.forgetPlacesBut(getNodes());
            } catch (IOException | HazelcastInstanceNotActiveException notNow) {
                // Out of file descriptors, or this member is merging. The next round retries.
            }
            LockSupport.parkNanos(PROBE_INTERVAL_NANOS);
        }
    }

    private final class HazelcastEntries implements BusRepair.Entries {

        @Override
        public Future<List<RegistrationInfo>> refresh(String address) {
            return routes().refresh(address, listed -> BusMembership.super.getRegistrations(address, listed));
        }

        @Override
        public Future<Void> add(String address, RegistrationInfo entry) {
            return Future.future(result -> BusMembership.super.addRegistration(address, entry, result));
        }

        @Override
        public Future<Void> remove(String address, RegistrationInfo entry) {
            return Future.future(result -> BusMembership.super.removeRegistration(address, entry, result));
        }
    }

    // ------------------------------------------------------------------ members

    @Override
    public List<String> getNodes() {
        Set<String> nodes = new LinkedHashSet<>(super.getNodes());
        nodes.addAll(moving.keySet());
        return new ArrayList<>(nodes);
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        if (cluster.getClusterState() == ClusterState.FROZEN) {
            expect(event.getMember());
        } else if (!super.getNodes().contains(nameOf(event.getMember()))) {
            super.memberRemoved(event);
        }
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        switch (event.getState()) {
            case MERGING -> cluster.getMembers().forEach(this::expect);
            case MERGED -> super.stateChanged(event);
            default -> {}
        }
    }

    private void expect(Member member) {
        String name = nameOf(member);
        moving.put(name, member);
        CompletableFuture.delayedExecutor(BusRepair.JOIN_SECONDS_MAX, TimeUnit.SECONDS)
                .execute(() -> {
                    if (moving.remove(name, member) && isActive()) {
                        memberRemoved(new MembershipEvent(
                                cluster, member, MembershipEvent.MEMBER_REMOVED, cluster.getMembers()));
                    }
                });
    }

    private static String nameOf(Member member) {
        return String.valueOf(member.getAttribute(HazelcastMember.BUS_NODE));
    }
}
