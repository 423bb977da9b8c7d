package dev.vedette.sentinel;

import dev.vedette.sentinel.act.NotificationScripts;
import dev.vedette.sentinel.act.Reports;
import dev.vedette.sentinel.act.ServerCommands;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Hello;
import dev.vedette.sentinel.decide.Info;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.observe.FailoverRisks;
import dev.vedette.sentinel.observe.HelloText;
import dev.vedette.sentinel.observe.Links;
import dev.vedette.sentinel.quorum.QuorumGroups;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Executes effects immediately, except {@link Effect.Persist}, which {@link ConfigStateFile} handles. */
final class EffectRunner {

    /** Exit status after SENTINEL SIMULATE-FAILURE, as in Redis. */
    private static final int SIMULATED_FAILURE = 99;

    private final Vertx vertx;
    private final RuntimeState runtime;
    private final Decider decider;
    private final Links links;
    private final FailoverRisks risks;
    private final ServerCommands nodeCommands;
    private final NotificationScripts scripts;
    private final Reports reports;
    private final HazelcastParticipant participant;
    private final QuorumGroups quorum;
    private final IntConsumer end;
    private long tickTimer = -1;

    EffectRunner(
            Vertx vertx,
            RuntimeState runtime,
            Decider decider,
            Links links,
            FailoverRisks risks,
            NotificationScripts scripts,
            Reports reports,
            HazelcastParticipant participant,
            QuorumGroups quorum,
            IntConsumer end) {
        this.vertx = vertx;
        this.runtime = runtime;
        this.decider = decider;
        this.links = links;
        this.risks = risks;
        this.nodeCommands = new ServerCommands(links);
        this.scripts = scripts;
        this.reports = reports;
        this.participant = participant;
        this.quorum = quorum;
        this.end = end;
    }

    void run(Effect effect) {
        switch (effect) {
            case Effect.Persist persist ->
                throw new IllegalStateException("Persist must be handled by the effect queue");
            case Effect.Report report -> reports.report(report.level(), report.type(), report.text());
            case Effect.LogLine line -> reports.line(line.level(), line.text());
            case Effect.RunScript script -> scripts.run(script.path(), script.arguments());
            case Effect.ScheduleTick tick -> scheduleTick(tick.afterMs());
            case Effect.Crash crash -> {
                reports.line(Effect.Level.WARNING, "Exiting as requested by SENTINEL SIMULATE-FAILURE");
                decider.stop();
                end.accept(SIMULATED_FAILURE);
            }
            case Effect.Reply reply -> decider.answer(reply.requestId(), reply);
            case Effect.AnswerMasterDown reply -> decider.answer(reply.requestId(), reply);
            case Effect.Connect connect -> links.connect(connect.link(), connect.address(), connect.channel());
            case Effect.Disconnect gone -> links.disconnect(gone.link(), gone.channel());
            case Effect.SendPing ping -> links.ping(ping.link());
            case Effect.SendInfo info when info.brief() -> links.briefInfo(info.link(), believedRole(info.link()));
            case Effect.SendInfo info -> links.info(info.link(), believedRole(info.link()));
            case Effect.PublishHello publish -> publish(publish.link(), publish.hello());
            case Effect.AskMasterDown ask ->
                links.askMasterDown(
                        ask.link(),
                        ask.master(),
                        shown(ask.address()),
                        ask.address().port(),
                        ask.epoch(),
                        ask.candidate());
            case Effect.CastBallot ballot -> participant.cast(ballot);
            case Effect.AnnounceSwitch news -> participant.announce(news);
            case Effect.SlaveOf order -> {
                @Nullable Address master = order.master();
                nodeCommands.slaveOf(
                        order.link(), master == null ? null : shown(master), master == null ? 0 : master.port());
                // Deferred so that CONFIG REWRITE is sent after the INFO that checks the role change.
                vertx.runOnContext(later -> nodeCommands.rewriteConfig(order.link()));
            }
            case Effect.DisconnectClients order -> nodeCommands.disconnectClients(order.link());
            case Effect.CatchUp order ->
                nodeCommands.catchUp(
                        order.link(), shown(order.source()), order.source().port());
            case Effect.AcceptMaster order -> nodeCommands.acceptMaster(order.link(), order.replid());
            case Effect.RefuseSync order -> nodeCommands.refuseSync(order.link(), order.replid());
            case Effect.DisconnectReplicas order -> nodeCommands.disconnectReplicas(order.link());
            case Effect.RewriteConfig order -> nodeCommands.rewriteConfig(order.link());
            case Effect.Unpause order -> nodeCommands.unpause(order.link());
            case Effect.AbortHandover order -> nodeCommands.abortHandover(order.link());
            case Effect.Handover order ->
                nodeCommands.handOver(
                        order, reason -> decider.submit(at -> new Event.HandoverRefused(at, order.link(), reason)));
            case Effect.PauseWrites order ->
                nodeCommands.pauseWrites(
                        order,
                        offset -> decider.submit(at -> new Event.WritesPaused(at, order.link(), offset)),
                        reason -> decider.submit(at -> new Event.HandoverRefused(at, order.link(), reason)));
            case Effect.Promote order -> quorum.promote(order);
            case Effect.ScriptKill kill -> nodeCommands.killScript(kill.link());
        }
    }

    private String shown(Address address) {
        return address.shown(runtime.rules());
    }

    private void scheduleTick(long afterMs) {
        vertx.cancelTimer(tickTimer);
        tickTimer = vertx.setTimer(Math.max(1, afterMs), timer -> {
            scripts.tick();
            risks.tick(runtime.state(), runtime.rules(), runtime.nowMs());
            links.keepInfoOf(this::isWatched);
            decider.submit(Event.Tick::new);
        });
    }

    private boolean isWatched(LinkId.ToNode link) {
        @Nullable Master master = runtime.state().masters().get(link.master());
        return master != null
                && (master.node().address().equals(link.address())
                        || master.replicas().has(link.address()));
    }

    private Info.Role believedRole(LinkId.ToNode link) {
        @Nullable Master master = runtime.state().masters().get(link.master());
        return master != null && master.node().address().equals(link.address()) ? Info.Role.MASTER : Info.Role.REPLICA;
    }

    private void publish(LinkId link, Hello hello) {
        @Nullable Address sender = hello.sender();
        Optional<String> host = sender == null ? links.localHost(link) : Optional.of(sender.host());
        int port = sender == null ? runtime.rules().announcePort() : sender.port();
        host.ifPresent(from ->
                links.publish(link, hello.master(), HelloText.write(hello, from, port, shown(hello.masterAddress()))));
    }

    void stop() {
        vertx.cancelTimer(tickTimer);
    }
}
