package dev.vedette.server;

import dev.vedette.assembly.ServerAssembly;
import dev.vedette.bus.remote.MemberBus;
import dev.vedette.bus.remote.NodeName;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.ServerPresence;
import dev.vedette.process.Installation;
import dev.vedette.process.NotifySocket;
import dev.vedette.process.TransportChoice;
import dev.vedette.process.Version;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.log.ServerLog;
import dev.vedette.process.system.OomScore;
import dev.vedette.sentinel.clusterport.ClusterVoter;
import dev.vedette.store.ServerProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.command.NodeFacts;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.replication.role.ReplicationSettings;
import dev.vedette.topology.local.ToVoter;
import dev.vedette.wire.bus.NodeAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One server: a store verticle and a replication verticle on one event loop, plus the log lines and PID file that a
 * redis-server has.
 */
public final class HostedServer {

    private static final AtomicLong NUMBER = new AtomicLong();

    private final Vertx vertx;
    private final ServerConfig config;
    private final ServerLog log;
    private final IntConsumer end;
    private final ServerAssembly parts;
    private final StoreVerticle store;
    private final NodeAddresses addresses;
    private final List<String> deployments = new CopyOnWriteArrayList<>();
    private volatile @Nullable ServerPresence presence;
    private volatile @Nullable NotifySocket manager;
    private final OomScore oomScore;
    private final DataDirectoryHold dataDirectory;
    private final Promise<Void> listening = Promise.promise();
    private volatile String warmUp = "off";
    private volatile @Nullable HttpServer monitoring;

    private HostedServer(Vertx vertx, ServerConfig config, ServerLog log, IntConsumer end) {
        this.vertx = vertx;
        this.config = config;
        this.log = log;
        this.addresses = new NodeAddresses(
                config.bindAddresses() + ":" + config.getInt("port") + "#" + NUMBER.incrementAndGet());
        this.end = end;
        this.oomScore = new OomScore(log);
        this.dataDirectory = new DataDirectoryHold(vertx, log);
        this.parts = assemble();
        this.store = parts.store();
    }

    /**
     * Creates a node without starting it.
     *
     * @param vertx the Vert.x instance, which other nodes may share
     * @param end called on an event loop with the exit status when the server stops on its own
     */
    public static HostedServer of(Vertx vertx, ServerConfig config, ServerLog log, IntConsumer end) {
        HostedServer node = new HostedServer(vertx, config, log, end);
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

    private ServerAssembly assemble() {
        NodeFacts facts = new NodeFacts(
                Version.VEDETTE,
                Installation.program("vedette-server").toString(),
                TransportChoice.of().name(),
                ProcessHandle.current().pid(),
                () -> warmUp);
        return new ServerAssembly(addresses, config, facts, log, new ServerProcess() {
            @Override
            public void listening() {
                introduce();
            }

            @Override
            public void roleChanged(boolean replica) {
                log.setRole(replica ? 'S' : 'M');
                adjustOomScore();
                ServerPresence present = presence;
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
        return start(MonitoringPort.Extras.NONE);
    }

    /** Like {@link #start()}, with further contents for the metrics port. */
    public Future<Void> start(MonitoringPort.Extras extras) {
        log.setRole(config.master() == null ? 'M' : 'S');
        Future<Void> locked = dataDirectory.acquire(config.directory());

        return MonitoringPort.open(vertx, config, log, store::info, store::unready, extras)
                .compose(opened -> {
                    monitoring = opened;
                    return parts.start(verticle -> verticle instanceof StoreVerticle
                            ? locked.compose(held -> deploy(verticle))
                            : deploy(verticle));
                })
                .onSuccess(loaded -> ready())
                .onFailure(failure -> {
                    dataDirectory.release();
                    listening.tryFail(failure);
                });
    }

    /** Completes during {@link #start}, before the data is loaded. */
    public Future<Void> listening() {
        return listening.future();
    }

    /** Passes the CLUSTER commands for the voters to this function, on the server's event loop. For a server without a voter of its own. */
    public void askVotersThrough(Function<ToVoter, Future<String>> voters) {
        vertx.eventBus()
                .<ToVoter>localConsumer(
                        addresses.voter(),
                        message -> voters.apply(message.body())
                                .onComplete(
                                        message::reply,
                                        failure -> message.fail(0, String.valueOf(failure.getMessage()))));
    }

    private Future<String> deploy(VerticleBase verticle) {
        return vertx.deployVerticle(verticle).map(id -> {
            deployments.addFirst(id);
            return id;
        });
    }

    /** Writes the PID file and logs the banner, before the data is loaded. */
    private void introduce() {
        PidFile.create(PidFile.of(config), log);
        manager = NotifySocket.of(config.getString("supervised"), System.getenv(), log);
        adjustOomScore();
        if (!config.isShardOfNode()) {
            Banner.show(config, log);
        }
        log.log(Level.WARNING, "Server initialized");
        listening.tryComplete();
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

    /** Sets the warm-up's state that INFO shows. Thread-safe. */
    public void warmUp(String state) {
        warmUp = state;
        if (state.equals("running")) {
            store.prepareScripts();
        }
    }

    /** Starts publishing this node's status to the Hazelcast cluster. Call once, after {@link #start}. */
    public void joined(HazelcastMember member) {
        joined(member, () -> false);
    }

    /** The same for the server of a node, which publishes less often while its group rests. */
    public void joined(HazelcastMember member, BooleanSupplier groupRests) {
        String name = NodeName.of(announcedHost(), config.bindAddresses(), member.host(), announcedPort());
        presence = ServerPresence.begin(member.vertx(), name, store, groupRests, log);
        ClusterVoter running = parts.voter();
        if (running != null) {
            running.join(MemberBus.of(member.vertx()), member.vertx().getOrCreateContext(), member::servers);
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
        return shutdown(optionsFor(signal));
    }

    /** Like {@link #shutdown(String)}, with the options of SHUTDOWN. */
    public Future<Void> shutdown(Set<Shutdown.Option> options) {
        return store.shutdown(options).compose(over -> parts.stopVoter()).compose(stopped -> {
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
        return parts.stopVoter();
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
        ServerPresence present = presence;
        if (present != null) {
            present.close();
        }
        PidFile.remove(PidFile.of(config), log);
        log.log(
                Level.WARNING,
                config.isShardOfNode() ? "The server has stopped" : "Redis is now ready to exit, bye bye...");
    }
}
