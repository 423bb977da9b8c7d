package dev.vedette.sentinel.act;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryMergedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import dev.vedette.bus.remote.MemberBus;
import dev.vedette.net.HostPort;
import dev.vedette.net.VertxInternals;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.BallotCast;
import dev.vedette.wire.bus.MasterSwitched;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.bus.NodeStatus;
import dev.vedette.wire.bus.SentinelEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Exchanges votes and announcements through Hazelcast, using a map of ballots and records on the clustered event bus.
 *
 * <p>A ballot is the map entry {@code master/epoch/voter}. Only the voter writes it, once, after the vote is fsynced. A
 * split or merge of the Hazelcast cluster can therefore lose or delay a ballot, but never change it. Ballots count in
 * the same way as votes received over TCP.
 *
 * <p>All methods and callbacks run on the sentinel's event loop. Bus messages are sent and received on an event loop of
 * the clustered Vert.x instance, which may be the same loop.
 */
public final class HazelcastLink {

    private static final long BALLOT_HOURS = 24;
    private static final String NOT_READ = "Cannot read ballots of the cluster: {0}";
    private static final String NOT_STORED = "Cannot store a ballot in the cluster: {0}";

    private final MemberBus bus;
    private final Context sentinelContext;
    private final Context busContext;
    /** Runs the Hazelcast calls, which can block on other members for minutes. No other work shares this thread or its queue. */
    private final WorkerExecutor calls;

    private final Logger log;
    private final HazelcastInstance hazelcast;
    private final HostResolver hosts;
    private final IMap<String, String> ballots;
    private final Consumer<Function<Moment, Event>> events;
    /** Accessed only on the clustered event loop. */
    private final List<MemberBus.Subscription> subscriptions = new ArrayList<>();

    /** Actions that remove the Hazelcast listeners on {@link #close}. */
    private final List<Runnable> registrations = new ArrayList<>();

    /**
     * Starts exchanging ballots and master switches, and reads the existing ballots from the map.
     *
     * @param sentinelContext the sentinel's context; must be the calling context
     * @param clustered the Vert.x instance whose event bus runs on {@code hazelcast}
     * @param events receives the resulting events on {@code sentinelContext}
     */
    public static Future<HazelcastLink> join(
            Context sentinelContext,
            Vertx clustered,
            HazelcastInstance hazelcast,
            HostResolver hosts,
            Consumer<Function<Moment, Event>> events,
            Logger log) {
        Promise<Context> busContext = Promise.promise();
        clustered.runOnContext(v -> busContext.complete(Vertx.currentContext()));
        WorkerExecutor calls = sentinelContext
                .owner()
                .createSharedWorkerExecutor("vedette-sentinel-hazelcast-" + UUID.randomUUID(), 1);
        return busContext
                .future()
                .compose(context -> {
                    // The result must arrive on the sentinel's context, and this code may run on that of the bus.
                    Promise<HazelcastLink> joined = VertxInternals.promise(sentinelContext);
                    calls.executeBlocking(
                                    () -> {
                                        HazelcastLink cluster = new HazelcastLink(
                                                sentinelContext,
                                                context,
                                                calls,
                                                MemberBus.of(clustered),
                                                hazelcast,
                                                hosts,
                                                events,
                                                log);
                                        cluster.register();
                                        return cluster;
                                    },
                                    false)
                            .onComplete(joined);
                    return joined.future();
                })
                .onFailure(_ -> calls.close())
                .onSuccess(HazelcastLink::listen);
    }

    private HazelcastLink(
            Context sentinelContext,
            Context busContext,
            WorkerExecutor calls,
            MemberBus bus,
            HazelcastInstance hazelcast,
            HostResolver hosts,
            Consumer<Function<Moment, Event>> events,
            Logger log) {
        this.bus = bus;
        this.calls = calls;
        this.sentinelContext = sentinelContext;
        this.busContext = busContext;
        this.hazelcast = hazelcast;
        this.hosts = hosts;
        this.events = events;
        this.log = log;
        this.ballots = hazelcast.getMap(BallotCast.MAP);
    }

    private void register() {
        UUID entries = ballots.addEntryListener(
                new BallotListener((key, value) -> sentinelContext.runOnContext(v -> read(key, value, true))), true);
        UUID lifecycle = hazelcast.getLifecycleService().addLifecycleListener(change -> {
            if (change.getState() == LifecycleState.MERGED) {
                sentinelContext.runOnContext(v -> replay());
            }
        });
        UUID members = hazelcast.getCluster().addMembershipListener(new Leaving());
        registrations.add(() -> ballots.removeEntryListener(entries));
        registrations.add(() -> hazelcast.getLifecycleService().removeLifecycleListener(lifecycle));
        registrations.add(() -> hazelcast.getCluster().removeMembershipListener(members));
    }

    /** Raises {@link Event.MemberLeft} when a server's process leaves the Hazelcast cluster. */
    private final class Leaving implements MembershipListener {

        @Override
        public void memberAdded(MembershipEvent event) {}

        @Override
        public void memberRemoved(MembershipEvent event) {
            Member member = event.getMember();
            String node = member.getAttribute(NodeStatus.MEMBER_ATTRIBUTE);
            HostPort server = node == null ? null : HostPort.parseOrNull(node);
            if (server == null) {
                return;
            }
            String host = server.host().isEmpty()
                    ? HostPort.canonical(member.getAddress().getHost())
                    : server.host();
            Address left = Address.of(host, server.port());
            log.log(Level.DEBUG, "The process of " + left + " has left the cluster");
            sentinelContext.runOnContext(v -> events.accept(at -> new Event.MemberLeft(at, left)));
        }
    }

    private void listen() {
        subscribe(BallotCast.ADDRESS, BallotCast.class, ballot -> seen(ballot.key(), ballot.leader()));
        subscribe(MasterSwitched.ADDRESS, MasterSwitched.class, this::switched);
        replay();
    }

    /** Like a hello, an announcement is ignored if its host name does not resolve. */
    private void switched(MasterSwitched news) {
        String master = ByteText.encode(news.master());
        hosts.locate(news.host(), news.port()).onSuccess(found -> {
            if (found.isPresent()) {
                events.accept(
                        at -> new Event.SwitchAnnounced(at, master, news.epoch(), news.sentinelId(), found.get()));
            }
        });
    }

    private <T extends Record> void subscribe(String address, Class<T> type, Handler<T> handler) {
        busContext.runOnContext(v -> subscriptions.add(
                bus.subscribe(address, type, record -> sentinelContext.runOnContext(w -> handler.handle(record)))));
    }

    private void publishOnBus(String address, Record record) {
        busContext.runOnContext(v -> bus.publish(address, record));
    }

    /** Passes the bus and the context for its calls to another user. */
    public void shareBus(BiConsumer<MemberBus, Context> user) {
        user.accept(bus, busContext);
    }

    /** Returns the host of the local Hazelcast member. */
    public String host() {
        return hazelcast.getCluster().getLocalMember().getAddress().getHost();
    }

    /** Forwards added, updated and merged ballots. Runs on Hazelcast's threads. */
    private record BallotListener(BiConsumer<String, String> seen)
            implements EntryAddedListener<String, String>,
                    EntryUpdatedListener<String, String>,
                    EntryMergedListener<String, String> {

        @Override
        public void entryAdded(EntryEvent<String, String> event) {
            seen.accept(event.getKey(), event.getValue());
        }

        @Override
        public void entryUpdated(EntryEvent<String, String> event) {
            seen.accept(event.getKey(), event.getValue());
        }

        @Override
        public void entryMerged(EntryEvent<String, String> event) {
            seen.accept(event.getKey(), event.getValue());
        }
    }

    private void replay() {
        calls.<Map<String, String>>executeBlocking(() -> Map.copyOf(ballots), false)
                .onSuccess(all -> all.forEach((key, value) -> read(key, value, false)))
                .onFailure(failure -> log.log(Level.WARNING, NOT_READ, failure));
    }

    private void read(String key, String value, boolean justWritten) {
        String leader = bus.kept(key, value, justWritten);
        if (leader != null) {
            seen(key, leader);
        }
    }

    /** Parses a ballot key and raises its event. Splits from the right, because a master name may contain slashes. */
    private void seen(String key, String leader) {
        int voterAt = key.lastIndexOf('/');
        int epochAt = voterAt < 0 ? -1 : key.lastIndexOf('/', voterAt - 1);
        if (epochAt < 0) {
            return;
        }
        long epoch;
        try {
            epoch = Long.parseLong(key.substring(epochAt + 1, voterAt));
        } catch (NumberFormatException notABallot) {
            return;
        }
        String master = ByteText.encode(key.substring(0, epochAt));
        String voter = key.substring(voterAt + 1);
        events.accept(at -> new Event.BallotSeen(at, master, epoch, voter, leader));
    }

    /** Publishes a ballot and stores it in the map. The vote must already be fsynced. */
    public void cast(BallotCast ballot) {
        // The bus message contains the whole ballot, so receivers need not wait for the map.
        publishOnBus(BallotCast.ADDRESS, ballot);
        String stored = bus.encodeStored(ballot.key(), ballot.leader());
        // Even the asynchronous call blocks while the partition table is unknown.
        calls.executeBlocking(() -> ballots.setAsync(ballot.key(), stored, BALLOT_HOURS, TimeUnit.HOURS), false)
                .compose(Future::fromCompletionStage)
                .onFailure(failure -> log.log(Level.WARNING, NOT_STORED, failure));
    }

    /** Announces a new master to all sentinels. */
    public void announce(MasterSwitched news) {
        publishOnBus(MasterSwitched.ADDRESS, news);
    }

    /** Publishes an event for the console. */
    public void publish(SentinelEvent event) {
        publishOnBus(SentinelEvent.ADDRESS, event);
    }

    /** Publishes the status of this sentinel. */
    public void publish(NodeStatus status) {
        publishOnBus(NodeStatus.ADDRESS, status);
    }

    /** Publishes the status whenever another member requests it. */
    public void answerStatus(Supplier<NodeStatus> status) {
        busContext.runOnContext(v ->
                subscriptions.add(bus.onStatusRequest(() -> sentinelContext.runOnContext(w -> publish(status.get())))));
    }

    /**
     * Serves the commands that the console sends to a node.
     *
     * @param node the node's name on the bus
     * @param run executes one command and passes the raw RESP reply to its second argument
     */
    public void answerCommands(String node, BiConsumer<NodeCommand, Consumer<Buffer>> run) {
        busContext.runOnContext(v -> subscriptions.add(bus.answer(new NodeAddresses(node).command(), command -> {
            Promise<Buffer> answer = Promise.promise();
            sentinelContext.runOnContext(w -> run.accept(command, answer::complete));
            return answer.future();
        })));
    }

    /** Removes all subscriptions and listeners. The Hazelcast instance keeps running. */
    public Future<Void> close() {
        busContext.runOnContext(v -> subscriptions.forEach(MemberBus.Subscription::end));
        return calls.<Void>executeBlocking(
                        () -> {
                            if (hazelcast.getLifecycleService().isRunning()) {
                                registrations.forEach(Runnable::run);
                            }
                            return null;
                        },
                        false)
                .andThen(_ -> calls.close());
    }
}
