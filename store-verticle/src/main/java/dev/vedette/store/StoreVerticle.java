package dev.vedette.store;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.bus.local.ClusterNode;
import dev.vedette.bus.local.LocalCodec;
import dev.vedette.bus.local.ToReplication;
import dev.vedette.bus.local.ToStore;
import dev.vedette.commands.Args;
import dev.vedette.net.FailureClock;
import dev.vedette.net.VertxInternals;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.connection.ClientServer;
import dev.vedette.store.connection.CurrentEncryption;
import dev.vedette.store.connection.LocalClient;
import dev.vedette.store.connection.PeerSockets;
import dev.vedette.store.connection.RelayLinks;
import dev.vedette.store.connection.ServerConnections;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.platform.collation.ServerCollation;
import dev.vedette.store.platform.heap.CompactionPolicy;
import dev.vedette.store.platform.thread.NestedIteration;
import dev.vedette.store.platform.thread.Scheduling;
import dev.vedette.store.replication.sync.ReplicationInbox;
import dev.vedette.store.sharding.ControlPlane;
import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.store.state.session.Session;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Holds one server's data and serves its clients over RESP. Passes changes to the node's replication verticle, and
 * applies the stream that it receives from a master.
 *
 * <p>The verticle's event loop alone owns the data. Deployment succeeds once the server listens; {@link #ready()}
 * completes once the data is loaded. Deploy the replication verticle first.
 */
public final class StoreVerticle extends VerticleBase {

    private static final long CLOSING_MILLIS_MAX = 1000;
    private static final long CLOSING_LOOK_MILLIS = 5;

    private final NodeAddresses node;
    private final ServerConfig config;
    private final NodeFacts facts;
    private final System.Logger log;
    private final ServerProcess process;
    private final Promise<Void> ready = Promise.promise();

    private @Nullable StoreServer server;
    private @Nullable ClientServer clients;
    private @Nullable CurrentEncryption encryption;
    private @Nullable MessageConsumer<ToStore> consumer;
    private @Nullable Promise<Void> shutdownAsked;
    private volatile @Nullable StreamAccess streamAccess;
    private volatile BooleanSupplier dataInUse = () -> false;
    private volatile ManagedUsers managedUsers = ManagedUsers.NONE;

    /**
     * @param node the event-bus addresses of this node
     * @param config the parsed configuration, owned by this verticle from now on
     * @param log DEBUG corresponds to Redis's verbose level, INFO to notice
     */
    public StoreVerticle(
            NodeAddresses node, ServerConfig config, NodeFacts facts, System.Logger log, ServerProcess process) {
        this.node = node;
        this.config = config;
        this.facts = facts;
        this.log = log;
        this.process = process;
    }

    /** Returns a future that completes when the server starts serving, or fails if the data cannot be loaded. */
    public Future<Void> ready() {
        return ready.future();
    }

    @Override
    public Future<?> start() {
        vertx.executeBlocking(Scheduling::prepare).onSuccess(prepared -> Scheduling.useShortTimeSlice());
        LocalCodec.register(vertx.eventBus());
        for (String notice : InstalledExtensions.notices(config)) {
            log.log(Level.INFO, notice + ".");
        }
        for (String finding : MissingFeatures.in(config)) {
            log.log(Level.WARNING, finding + ".");
        }
        StoreServer made;
        CurrentEncryption encrypting;
        Environment environment = new Environment();
        try {
            encrypting = CurrentEncryption.of(context, config, log);
            encryption = encrypting;
            made = new StoreServer(config, facts, environment, log);
            environment.batches.connect(made.dataset.gate.groupCommit, made.replicasFirst::endIteration);
        } catch (FatalConfigException e) {
            return Future.failedFuture(e);
        }
        made.users
                .acl()
                .manage(managedUsers)
                .forEach(error -> log.log(Level.WARNING, "Cannot apply the group's " + error));
        made.memory.onOutOfMemory(process::outOfMemory);
        server = made;
        streamAccess = new StreamAccess(context, made);
        // The replication verticle was deployed before the TLS settings were loaded.
        made.settingsFeed.start(made.instance.clock);
        encrypting.onReplaced(made.settingsFeed::send);
        CompactionPolicy garbage = CompactionPolicy.ofProcess();
        ReplicationInbox inbox = made.newInbox(garbage::collect, context);
        consumer = vertx.eventBus().localConsumer(node.store(), message -> inbox.take(message));
        ClientServer serving = new ClientServer(
                vertx,
                made.instance,
                made.dataset,
                made.clients.registry,
                made.memory,
                made.stats,
                made.commands,
                made.endpoints,
                made.dispatcher,
                made.users,
                encrypting,
                this::later,
                environment::afterIo);
        clients = serving;
        Housekeeping housekeeping = new Housekeeping(made, garbage, serving::check);
        dataInUse = housekeeping::isDataInUse;
        made.scripting.connect(this::later, NestedIteration.of(VertxInternals.eventLoop(context)));
        // Addresses are bound one by one, so clients can connect before the load starts.
        made.loader.announce();
        return serving.listen().onSuccess(listening -> {
            vertx.setPeriodic(Housekeeping.CYCLE_MILLIS, timer -> housekeeping.cycle());
            vertx.setPeriodic(1000, timer -> serving.everySecond());
            process.listening();
            made.datasetLoader.start(new ServerConnections(vertx, encrypting::ofReplication), failure -> {
                if (failure == null) {
                    ready.complete();
                } else {
                    ready.fail(new DataNotLoadedException(failure));
                }
            });
        });
    }

    private void later(Runnable task) {
        try {
            context.runOnContext(turn -> task.run());
        } catch (RejectedExecutionException stopped) {
            // A worker thread has outlived an embedded server's event loop.
        }
    }

    /** Connects the server to this verticle's event loop and event bus. */
    private final class Environment implements ServerEnvironment {

        private final String replication = node.replication();
        private final BatchScheduler batches = new BatchScheduler(context);

        @Override
        public String locale() {
            return ServerCollation.inherited(System.getenv());
        }

        @Override
        public Timer after(long delayMillis, Runnable task) {
            long id = vertx.setTimer(Math.max(1, delayMillis), fired -> task.run());
            return () -> vertx.cancelTimer(id);
        }

        @Override
        public long nowMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public FailureClock failureClock() {
            return FailureClock.of(context);
        }

        @Override
        public void later(Runnable task) {
            StoreVerticle.this.later(task);
        }

        @Override
        public void afterIo(Runnable task) {
            try {
                // Netty drains its task queue before it polls sockets, but takes scheduled tasks only once per
                // iteration.
                var _ = VertxInternals.eventLoop(context)
                        .schedule(() -> VertxInternals.dispatch(context, task, Runnable::run), 0, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException stopped) {
                // A worker thread has outlived an embedded server's event loop.
            }
        }

        @Override
        public void aside(Runnable task) {
            Thread.ofPlatform().daemon().name("vedette-dump").start(task);
        }

        @Override
        public void changed() {
            batches.open();
        }

        @Override
        public void send(ToReplication record) {
            vertx.eventBus().send(replication, record, LocalCodec.OPTIONS);
        }

        @Override
        public OtherServers otherServers() {
            return new ServerConnections(vertx, () -> encryption == null ? null : encryption.ofCluster());
        }

        @Override
        public OtherServers replicationPeers() {
            return new ServerConnections(vertx, () -> encryption == null ? null : encryption.ofReplication());
        }

        @Override
        public ControlPlane controlPlane() {
            DeliveryOptions options = new DeliveryOptions(LocalCodec.OPTIONS).setSendTimeout(ToVoter.TIMEOUT_MS);
            return request -> vertx.eventBus()
                    .<String>request(node.voter(), request, options)
                    .map(Message::body);
        }

        @Override
        public MessageLinks messageLinks() {
            return new RelayLinks(vertx, config, () -> encryption == null ? null : encryption.ofCluster(), log);
        }

        @Override
        public PeerLink.Dialer peerLinks() {
            return new PeerSockets(vertx, () -> encryption == null ? null : encryption.ofCluster());
        }

        @Override
        public @Nullable Encryption encryptionOfReplication() {
            return encryption == null ? null : encryption.ofReplication();
        }

        @Override
        public void roleChanged(boolean replica) {
            process.roleChanged(replica);
        }

        @Override
        public void end() {
            closeAll();
        }

        @Override
        public long dataClockOffsetMillis() {
            return process.dataClockOffsetMillis();
        }

        @Override
        public void crash(int status) {
            process.exit(status);
        }

        @Override
        public void abort() {
            process.exit(1);
        }

        @Override
        public void cancelled() {
            Promise<Void> asked = shutdownAsked;
            shutdownAsked = null;
            if (asked != null) {
                asked.tryFail("errors trying to shut down the server, check the logs for more information");
            }
        }
    }

    @Override
    public Future<?> stop() {
        ClientServer serving = clients;
        MessageConsumer<ToStore> listening = consumer;
        if (serving == null || listening == null) {
            return Future.succeededFuture();
        }
        Future<Void> stopped = serving.stopListening();
        serving.hangUp();
        return Future.join(stopped, serving.stopIoThreads(), listening.unregister())
                .onComplete(done -> {
                    server().memory.usage.close();
                    server().scripting.close();
                    server().dataset.extensions.close();
                });
    }

    /**
     * Drops all clients and ends all background work without saving, as the exit of a process would. Call it on the event
     * loop before undeploying a server that has not shut down.
     */
    @ApiStatus.Internal
    public void halt() {
        if (server != null && clients != null) {
            clients.hangUp();
            server.control.stop(null);
            server.appendOnly.abandon();
            server.saving.cancel();
            server.snapshots.cancelAll();
            if (server.migrations != null) {
                server.migrations.failAll("the server has stopped");
            }
            server.scripting.abort();
        }
    }

    /** Frees the data's off-heap memory ahead of the GC. Call it only after the event loop has terminated. */
    @ApiStatus.Internal
    public void release() {
        if (server != null) {
            server.memory.usage.close();
            server.dataset.extensions.close();
            server.dataset.keyspace.release();
        }
    }

    /** Returns this store for the voter of a cluster-mode server. Call it after the deployment. */
    @ApiStatus.Internal
    public ClusterNode clusterNode() {
        return new VoterView(context, server(), Objects.requireNonNull(encryption, "not started"));
    }

    /** Returns this store for the readers of its node. Returns null until it has been deployed. Thread-safe. */
    @ApiStatus.Internal
    public @Nullable StreamAccess streamAccess() {
        return streamAccess;
    }

    private StoreServer server() {
        return Objects.requireNonNull(server, "not started");
    }

    // ------------------------------------------------------------------ shutdown

    /**
     * Shuts down like the SHUTDOWN command. Thread-safe.
     *
     * @return a future that completes when all connections are closed and the verticle can be undeployed, or fails if
     *     the shutdown was aborted
     */
    public Future<Void> shutdown(Set<Shutdown.Option> options) {
        if (context == null || server == null) {
            return Future.succeededFuture();
        }
        Promise<Void> asked = Promise.promise();
        context.runOnContext(turn -> {
            shutdownAsked = asked;
            server().scripting.killIfReadOnly();
            if (server().appendOnly.isStarting()) {
                ready.future().onComplete(started -> shutDown(options));
            } else {
                shutDown(options);
            }
        });
        return asked.future();
    }

    private void shutDown(Set<Shutdown.Option> options) {
        // Wait for a running script, so that its writes are not saved halfway.
        server().scripting.afterwards(() -> {
            server().instance.clock.tick();
            server().shutdown.begin(options);
        });
    }

    /** Closes client connections, and closes replica connections once their queued data is sent. */
    private void closeAll() {
        server().outbox.sendChanges();
        server().outbox.tell(new ToReplication.Closing());
        Objects.requireNonNull(clients, "not started").stopListening();
        for (Session session : new ArrayList<>(server().clients.registry.all())) {
            if (session.kind() == Session.Kind.NORMAL) {
                session.connection().closeAfterFlush();
            }
        }
        ended(server(), server().instance.clock.tick() + CLOSING_MILLIS_MAX);
    }

    private void ended(StoreServer made, long deadlineMillis) {
        boolean sending = !made.dataset.replication.replicas().isEmpty()
                || Objects.requireNonNull(clients, "not started").isUsingIoThreads();
        if (sending && made.instance.clock.tick() < deadlineMillis) {
            made.instance.clock.after(CLOSING_LOOK_MILLIS, () -> ended(made, deadlineMillis));
            return;
        }
        Promise<Void> asked = shutdownAsked;
        if (asked != null) {
            asked.tryComplete();
        } else {
            // Exit in the next iteration, so that the client's socket is closed first.
            context.runOnContext(turn -> process.exit(0));
        }
    }

    /** Returns whether a client or the master has read or written a key within about a second. Thread-safe. */
    @ApiStatus.Internal
    public boolean isDataInUse() {
        return dataInUse.getAsBoolean();
    }

    /** Initializes Lua ahead of the first script. Thread-safe. */
    public void prepareScripts() {
        context.runOnContext(turn -> server().scripting.prepare());
    }

    // ------------------------------------------------------------------ in-process queries

    /** Returns the text of {@code INFO everything}. Thread-safe. */
    public Future<String> info() {
        return onLoop(Session::trust, List.of(Args.of("INFO", "everything"))).map(answer -> {
            int begin = answer.toString(StandardCharsets.ISO_8859_1).indexOf("\r\n") + 2;
            return answer.getString(begin, answer.length() - 2);
        });
    }

    /** Runs the task on the event loop once the loaded data's indexes are built. Call after {@link #ready}. Thread-safe. */
    @ApiStatus.Internal
    public void afterIndexLoad(Runnable task) {
        context.runOnContext(_ -> server().dataset.extensions.indexLoad.afterwards(task));
    }

    /** Returns why the server is not ready for clients, or an empty string if it is. Thread-safe. */
    public Future<String> unready() {
        if (context == null || server == null) {
            return Future.succeededFuture("The server is starting.");
        }
        Promise<String> reason = Promise.promise();
        context.runOnContext(turn -> reason.complete(
                Objects.requireNonNullElse(server().dispatcher.checks().notReadyReason(), "")));
        return reason.future();
    }

    /**
     * Runs a command as a client would. Thread-safe.
     *
     * @param user the ACL user, or empty for the default user
     * @param password the password, or empty if none is needed
     * @return the raw RESP2 reply
     */
    public Future<Buffer> ask(List<String> words, String user, String password) {
        List<Args> commands = new ArrayList<>();
        if (!password.isEmpty()) {
            commands.add(user.isEmpty() ? Args.of("AUTH", password) : Args.of("AUTH", user, password));
        }
        commands.add(Args.of(ByteText.bytes(words)));
        return onLoop(session -> server().users.resetToDefaultUser(session), commands);
    }

    /**
     * Runs commands in one session that no password or ACL rule restricts. Thread-safe.
     *
     * @return the raw RESP2 reply to the last command, or the first error
     */
    @ApiStatus.Internal
    public Future<Buffer> administer(List<List<String>> commands) {
        return onLoop(
                Session::trust,
                commands.stream().map(words -> Args.of(ByteText.bytes(words))).toList());
    }

    /** Sets the users that apply before the first client connects. Call it before the deployment. */
    @ApiStatus.Internal
    public void startWith(ManagedUsers users) {
        managedUsers = users;
    }

    /** Runs an action on the ACL users, on the event loop. Thread-safe. */
    @ApiStatus.Internal
    public <T> Future<T> withUsers(Function<Acl, T> action) {
        return onLoop(running -> action.apply(running.users.acl()));
    }

    /** Runs an action on the configuration, on the event loop and between scripts. It also receives whether data is loading. Thread-safe. */
    @ApiStatus.Internal
    public <T> Future<T> withConfig(BiFunction<ServerConfig, Boolean, T> action) {
        return onLoop(running ->
                        Future.<T>future(result -> running.controlled.betweenScripts(() -> Future.succeededFuture()
                                .map(_ -> action.apply(
                                        config, running.controlled.condition().loading()))
                                .onComplete(result))))
                .compose(Function.identity());
    }

    /** Delivers a committed map, as CONTROL PUT does. Thread-safe. */
    @ApiStatus.Internal
    public Future<?> putMap(ClusterMap map) {
        return onLoop(running -> running.control.outcome(done -> running.control.put(map, done)))
                .compose(Function.identity());
    }

    /** Makes a replica that is about to stop leave the in-sync set, or with false, lets it return. Thread-safe. */
    @ApiStatus.Internal
    public Future<Void> setLeaving(boolean leaving) {
        return onLoop(running -> {
                    running.controlled.setLeaving(leaving);
                    return leaving;
                })
                .mapEmpty();
    }

    private <T> Future<T> onLoop(Function<StoreServer, T> action) {
        if (context == null || server == null) {
            return Future.failedFuture("the server is starting");
        }
        return Future.future(result -> context.runOnContext(
                _ -> Future.succeededFuture(server()).map(action).onComplete(result)));
    }

    private Future<Buffer> onLoop(Consumer<Session> welcome, List<Args> commands) {
        if (context == null || server == null) {
            return Future.failedFuture("the server is starting");
        }
        Promise<Buffer> answer = Promise.promise();
        context.runOnContext(turn -> LocalClient.run(
                        server().dataset.gate,
                        server().instance.clock,
                        server().clients.registry,
                        server().dispatcher,
                        welcome,
                        commands)
                .onComplete(answer));
        return answer.future();
    }
}
