package dev.vedette.sentinel;

import dev.vedette.sentinel.act.NotificationScripts;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.LinkId;
import dev.vedette.sentinel.decide.Moment;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.State;
import dev.vedette.sentinel.observe.FailoverRisks;
import dev.vedette.sentinel.observe.HostResolver;
import dev.vedette.sentinel.observe.Links;
import dev.vedette.sentinel.quorum.QuorumGroups;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.sentinel.serve.SentinelAccess;
import dev.vedette.syntax.BytePath;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** Gives the RESP server access to the running sentinel. */
record ServerView(
        RuntimeState runtime,
        Decider decider,
        Links links,
        FailoverRisks risks,
        HostResolver hosts,
        NotificationScripts runningScripts,
        QuorumGroups quorum,
        HostProcess host,
        IntConsumer end)
        implements SentinelAccess {

    @Override
    public State state() {
        return runtime.state();
    }

    @Override
    public List<String> failoverRisks() {
        return risks.infoLines();
    }

    @Override
    public Rules rules() {
        return runtime.rules();
    }

    @Override
    public long nowMs() {
        return runtime.nowMs();
    }

    @Override
    public SentinelConfig config() {
        return runtime.config();
    }

    @Override
    public SentinelSettings settings() {
        return runtime.settings();
    }

    @Override
    public void use(Rules rules) {
        runtime.use(rules);
    }

    @Override
    public void use(SentinelSettings settings) {
        runtime.use(settings);
    }

    @Override
    public void setLogLevel(String level) {
        runtime.setLogLevel(level);
    }

    @Override
    public void submit(Function<Moment, Event> event) {
        decider.submit(event);
    }

    @Override
    public void ask(Request request, Consumer<Effect> outcome) {
        decider.ask(request, outcome);
    }

    @Override
    public Future<Optional<Address>> locate(String host, int port) {
        return hosts.locate(host, port);
    }

    @Override
    public void helloPublished(String text) {
        links.hello(null, text);
    }

    @Override
    public Optional<String> cachedInfo(LinkId.ToNode node) {
        return links.lastInfo(node);
    }

    @Override
    public int pendingCommands(LinkId link) {
        return links.pendingCommands(link);
    }

    @Override
    public List<Script> scripts() {
        return runningScripts.list();
    }

    @Override
    public boolean isExecutable(String path) {
        return Files.isExecutable(BytePath.resolve(config().directory(), path));
    }

    @Override
    public void exit(int status) {
        end.accept(status);
    }
}
