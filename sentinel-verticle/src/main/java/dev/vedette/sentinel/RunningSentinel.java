package dev.vedette.sentinel;

import com.hazelcast.core.HazelcastInstance;
import dev.vedette.config.AdjustableLog;
import dev.vedette.net.FailureClock;
import dev.vedette.sentinel.act.EffectQueue;
import dev.vedette.sentinel.act.NotificationScripts;
import dev.vedette.sentinel.act.Reports;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Timer;
import dev.vedette.sentinel.observe.AccessProbe;
import dev.vedette.sentinel.observe.FailoverRisks;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.sentinel.observe.Links;
import dev.vedette.sentinel.quorum.Environment;
import dev.vedette.sentinel.quorum.QuorumGroups;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.sentinel.serve.SentinelServer;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates and wires the components of a deployed sentinel. The verticle's event loop owns all of them. */
final class RunningSentinel {

    private final SentinelOptions options;
    private final Logger log;
    private final RuntimeState runtime;
    private final Decider decider;
    private final HostResolver hosts;
    private final Links links;
    private final QuorumGroups quorum;
    private final NotificationScripts scripts;
    private final SentinelServer server;
    private final ConfigStateFile file;
    private final HazelcastParticipant participant;
    private final EffectRunner effects;
    private final EffectQueue effectQueue;

    /** @param encryption the TLS setup, or null if TLS is off */
    RunningSentinel(
            Vertx vertx, SentinelOptions options, @Nullable Encryption encryption, HostProcess host, Logger log) {
        RuntimeState known = new RuntimeState(options.config(), FailureClock.of(vertx.getOrCreateContext()));
        Reports reports = new Reports(log);
        this.options = options;
        this.log = log;
        runtime = known;
        if (log instanceof AdjustableLog adjustable) {
            known.onLogLevel(adjustable::setLevel);
        }
        decider = new Decider(known, log);
        hosts = new HostResolver(vertx, () -> known.settings().resolveHostnames(), log);
        Encryption outgoing = options.config().isOn("tls-replication") ? encryption : null;
        LinkCredentials credentials = new LinkCredentials(known);
        links = new Links(vertx, options.config().bindSourceAddress(), outgoing, credentials, hosts, decider::submit);
        quorum = new QuorumGroups(
                new Environment(
                        vertx.getOrCreateContext(),
                        SentinelControl.voterDirectory(
                                options.config().directory(), options.config().anyPort()),
                        options.config().electionTimeoutMs(),
                        options.config().show("availability-zone"),
                        options.config().bindSourceAddress(),
                        outgoing,
                        credentials,
                        hosts,
                        links,
                        known::state,
                        known::rules,
                        decider::submit,
                        log),
                host::calledBy);
        links.onInfo(quorum::infoReceived);
        decider.afterStep(quorum::stateChanged);
        scripts = new NotificationScripts(
                vertx,
                options.config().directory(),
                known::nowMs,
                () -> new NotificationScripts.Timers(
                        known.rules().ms(Timer.SCRIPT_MAX_RUNTIME),
                        known.rules().ms(Timer.SCRIPT_RETRY_DELAY)),
                reports::script);
        FailoverRisks risks = new FailoverRisks(new AccessProbe(links, credentials), log);
        SentinelServer clients = new SentinelServer(
                vertx,
                new ServerView(known, decider, links, risks, hosts, scripts, quorum, host, options.exit()),
                options.executable(),
                options.configFile().toString(),
                options.version(),
                encryption,
                log);
        server = clients;
        file = new ConfigStateFile(vertx, options.configFile(), known, clients.acl()::describeForRewrite, decider, log);
        participant = new HazelcastParticipant(vertx, known, decider, clients, quorum, log);
        reports.to((level, type, text) -> clients.publish(type, text));
        reports.to(participant);
        effects = new EffectRunner(
                vertx, known, decider, links, risks, scripts, reports, participant, quorum, options.exit());
        effectQueue = new EffectQueue(file::save, effects::run);
    }

    Future<Void> start() {
        Optional<String> refused = server.configure(options.config());
        if (refused.isPresent()) {
            return Future.failedFuture(refused.get());
        }
        return StateMapping.toPersisted(runtime.settings(), runtime.state().myId(), hosts)
                .compose(persisted -> {
                    runtime.use(persisted.restore());
                    return server.open();
                })
                .compose(loaded -> {
                    options.listening().run();
                    decider.begin(effectQueue);
                    return rememberId();
                })
                .map(done -> {
                    log.log(Level.WARNING, "Sentinel ID is " + runtime.state().myId());
                    decider.submit(Event.Started::new);
                    quorum.start();
                    server.serve();
                    return (Void) null;
                })
                .recover(failure -> stop().transform(done -> Future.failedFuture(failure)));
    }

    /**
     * Saves a new run ID before it is announced; a failure does not stop startup. Also tries to save to a read-only
     * file, so that the problem is logged immediately.
     */
    private Future<Void> rememberId() {
        boolean known = runtime.settings().myId() != null;
        return known && Files.isWritable(options.configFile())
                ? Future.succeededFuture()
                : file.save().otherwiseEmpty();
    }

    Future<Void> join(Context context, Vertx clustered, HazelcastInstance hazelcast) {
        return participant.join(context, clustered, hazelcast, hosts);
    }

    SentinelControl control(Context context) {
        return new SentinelControl(context, runtime, decider, quorum, server);
    }

    Future<Void> stop() {
        decider.stop();
        effectQueue.stop();
        effects.stop();
        scripts.close();
        links.close();
        file.close();
        return Future.join(server.close(), participant.close(), quorum.close()).mapEmpty();
    }
}
