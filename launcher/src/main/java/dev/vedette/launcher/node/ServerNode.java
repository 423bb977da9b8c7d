package dev.vedette.launcher.node;

import dev.vedette.bus.remote.ClusterBus;
import dev.vedette.bus.remote.NodeName;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.membership.ClusterMember;
import dev.vedette.launcher.membership.ClusterPresence;
import dev.vedette.launcher.system.OomScore;
import dev.vedette.replication.ReplicationVerticle;
import dev.vedette.sentinel.clusterport.ClusterVoter;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.replication.role.ReplicationSettings;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One server: a store verticle and a replication verticle on one event loop, plus the log lines and PID file that a
 * redis-server has.
 */
public final class ServerNode {

    private static final AtomicLong NUMBER = new AtomicLong();

    private final Vertx vertx;
    private final ServerConfig config;
    private final NodeLog log;
    private final IntConsumer end;
    private final StoreVerticle store;
    private final NodeAddresses addresses;
    private final List<String> deployments = new CopyOnWriteArrayList<>();
    private volatile @Nullable ClusterPresence presence;
    private volatile @Nullable ClusterVoter voter;
    private volatile @Nullable NotifySocket manager;
    private final OomScore oomScore;
    private final DataDirectoryHold dataDirectory;
    private volatile String warmUp = "off";
    private volatile @Nullable HttpServer monitoring;

    private ServerNode(Vertx vertx, ServerConfig config, NodeLog log, IntConsumer end) {
        this.vertx = vertx;
        this.config = config;
        this.log = log;
        this.addresses = new NodeAddresses(
                config.bindAddresses() + ":" + config.getInt("port") + "#" + NUMBER.incrementAndGet());
        this.end = end;
        this.oomScore = new OomScore(log);
        this.dataDirectory = new DataDirectoryHold(vertx, log);
        this.store = makeStore();
    }

    /**
     * Creates a node without starting it.
     *
     * @param vertx the Vert.x instance, which other nodes may share
     * @param end called on an event loop with the exit status when the server stops on its own
     */
    public static ServerNode of(Vertx vertx, ServerConfig config, NodeLog log, IntConsumer end) {
        ServerNode node = new ServerNode(vertx, config, log, end);
        config.afterChange(() -> log.configure(config::getString), "loglevel", "log-format", "log-timestamp-format");
        config.onChange(
                changed -> node.adjustOomScore() ? null : "Failed to set current oom_score_adj. Check server logs.",
                "oom-score-adj",
                "oom-score-adj-values");
        config.onChange(
                changed -> {
                    var _ = node.dataDirectory.acquire(config.directory());
                    return null;
                },
                "dir");
        return node;
    }

    private StoreVerticle makeStore() {
        NodeFacts facts = new NodeFacts(
                Version.VEDETTE,
                Installation.program("vedette-server").toString(),
                TransportChoice.of().name(),
                ProcessHandle.current().pid(),
                () -> warmUp);
        return new StoreVerticle(addresses, config, facts, log, new ServerProcess() {
            @Override
            public void listening() {
                introduce();
            }

            @Override
            public void roleChanged(boolean replica) {
                log.setRole(replica ? 'S' : 'M');
                adjustOomScore();
                ClusterPresence present = presence;
                if (present != null) {
                    present.publishNow();
                }
            }

            @Override
            public void outOfMemory(OutOfMemoryError error) {
                ProcessLog.failed(error);
            }

            @Override
            public void exit(int status) {
                ended();
                end.accept(status);
            }
        });
    }

    /** Returns the store, to which this process can send commands without a socket. */
    public StoreVerticle store() {
        return store;
    }

    /**
     * Starts listening, loads the data and begins serving. Fails if the port is in use or the data cannot be loaded.
     */
    public Future<Void> start() {
        return start(() -> "", null);
    }

    /**
     * @param moreInfo returns lines of INFO from the rest of the process, for the metrics
     * @param masterObstacle see {@link MonitoringPort#open}
     */
    public Future<Void> start(Supplier<String> moreInfo, @Nullable Supplier<String> masterObstacle) {
        log.setRole(config.master() == null ? 'M' : 'S');
        ReplicationVerticle replication = new ReplicationVerticle(addresses, ReplicationSettings.of(config, null), log);
        Future<Void> locked = dataDirectory.acquire(config.directory());
        Supplier<Future<String>> info = () -> store.info().map(text -> text + moreInfo.get());
        return MonitoringPort.open(
                        vertx,
                        config.getString("metrics-bind"),
                        config.getInt("metrics-port"),
                        info,
                        store::unready,
                        masterObstacle)
                .compose(opened -> {
                    monitoring = opened;
                    return vertx.deployVerticle(replication);
                })
                .compose(id -> {
                    deployments.add(id);
                    return locked;
                })
                .compose(held -> vertx.deployVerticle(store))
                .compose(id -> {
                    deployments.add(0, id);
                    return startVoter();
                })
                .compose(started -> store.ready())
                .onSuccess(loaded -> ready())
                .onFailure(failure -> dataDirectory.release());
    }

    /** In cluster mode, opens the cluster port while the data loads, so that a large node votes from the start. */
    private Future<?> startVoter() {
        return config.getBool("cluster-enabled")
                ? ClusterVoter.start(store.clusterNode(), addresses, log).onSuccess(started -> voter = started)
                : Future.succeededFuture();
    }

    /** Writes the PID file and logs the banner, before the data is loaded. */
    private void introduce() {
        PidFile.create(PidFile.of(config), log);
        manager = NotifySocket.of(config.getString("supervised"), System.getenv(), log);
        adjustOomScore();
        Banner.show(config, log);
        log.log(Level.WARNING, "Server initialized");
    }

    /**
     * Applies the OOM score for the current role, so that replicas are killed before masters. Runs on the store's event
     * loop.
     */
    private boolean adjustOomScore() {
        List<Integer> scores = config.oomScores();
        return oomScore.set(config.getString("oom-score-adj"), scores.get(config.master() == null ? 0 : 1));
    }

    private void ready() {
        log.log(Level.INFO, "Ready to accept connections");
        NotifySocket supervisor = manager;
        if (supervisor != null) {
            store.afterIndexLoad(supervisor::ready);
        }
    }

    /** Sets the {@link WarmUp} state that INFO shows. Thread-safe. */
    public void warmUp(String state) {
        warmUp = state;
        if (state.equals("running")) {
            store.prepareScripts();
        }
    }

    /** Starts publishing this node's status to the Hazelcast cluster. Call once, after {@link #start}. */
    public void joined(ClusterMember member) {
        String name = NodeName.of(announcedHost(), config.bindAddresses(), member.host(), announcedPort());
        presence = ClusterPresence.begin(member.vertx(), name, store, log);
        ClusterVoter running = voter;
        if (running != null) {
            running.join(ClusterBus.of(member.vertx()), member.vertx().getOrCreateContext(), member::servers);
        }
    }

    /**
     * Returns the member attribute that lets other members identify this server when it leaves. Only for a process with
     * one node.
     */
    public String memberAttribute() {
        return announcedHost() + ":" + announcedPort();
    }

    private String announcedHost() {
        return config.getString(config.getBool("cluster-enabled") ? "cluster-announce-ip" : "replica-announce-ip");
    }

    private int announcedPort() {
        int inCluster = config.getBool("cluster-enabled") ? config.getInt("cluster-announce-port") : 0;
        int announced = inCluster != 0 ? inCluster : ReplicationSettings.announcedPort(config);
        return announced == 0 ? config.getInt("tls-port") : announced;
    }

    /**
     * Shuts down gracefully: waits for lagging replicas and saves the data if so configured.
     *
     * @param signal TERM or INT, which selects {@code shutdown-on-sigterm} or {@code shutdown-on-sigint}; or empty
     * @return a future that fails if the data could not be saved, in which case the server keeps running
     */
    public Future<Void> shutdown(String signal) {
        return store.shutdown(optionsFor(signal)).compose(over -> stopVoter()).compose(stopped -> {
            List<Future<Void>> closing = new ArrayList<>();
            for (String deployment : deployments) {
                closing.add(vertx.undeploy(deployment));
            }
            deployments.clear();
            HttpServer port = monitoring;
            if (port != null) {
                closing.add(port.close());
            }
            return Future.join(closing).<Void>mapEmpty().onComplete(done -> ended());
        });
    }

    /**
     * Drops all clients and ends the store's background work without saving, as the exit of a process would. For a host that
     * outlives the server: call it on the event loop, and close Vert.x when the returned future has completed.
     */
    public Future<Void> halt() {
        store.halt();
        dataDirectory.release();
        return stopVoter();
    }

    private Future<Void> stopVoter() {
        ClusterVoter running = voter;
        voter = null;
        return running == null ? Future.succeededFuture() : running.stop().otherwiseEmpty();
    }

    private Set<Shutdown.Option> optionsFor(String signal) {
        Set<Shutdown.Option> options = EnumSet.noneOf(Shutdown.Option.class);
        if (!signal.isEmpty()) {
            String chosen = config.getString(signal.equals("INT") ? "shutdown-on-sigint" : "shutdown-on-sigterm");
            for (Shutdown.Option option : Shutdown.Option.values()) {
                if (List.of(chosen.split(" ", -1)).contains(option.name().toLowerCase(Locale.ROOT))) {
                    options.add(option);
                }
            }
        }
        return options;
    }

    private void ended() {
        dataDirectory.release();
        NotifySocket supervisor = manager;
        if (supervisor != null) {
            supervisor.stopping();
        }
        ClusterPresence present = presence;
        if (present != null) {
            present.close();
        }
        PidFile.remove(PidFile.of(config), log);
        log.log(Level.WARNING, "Redis is now ready to exit, bye bye...");
    }
}
