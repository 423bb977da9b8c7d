package dev.vedette.store.family.control;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.CONTROL_PLANE;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_MULTI;
import static dev.vedette.commands.CommandFlag.SKIP_SLOWLOG;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.CommandFlag;
import dev.vedette.controller.agent.ControlAgent;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Help;
import dev.vedette.store.state.change.SiteState;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.session.ClientOptions.Flag;
import dev.vedette.store.state.session.Session;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import dev.vedette.topology.NodeReport;
import dev.vedette.topology.Shard;
import dev.vedette.topology.StandbyReport;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The CONTROL command. The voters' requests never wait for a commit or a pause, because they are needed to end such waits. */
public final class ControlCommands {

    private static final String SINCE = "7.0.0";
    private static final long TIMEOUT_MILLIS_MAX = 3_600_000;

    private final ControlAgent agent;
    private final Dataset dataset;

    public ControlCommands(ControlAgent agent, Dataset dataset) {
        this.dataset = dataset;
        this.agent = agent;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("control", "Connects the voters of quorum mode and cluster mode to this node.")
                .since(SINCE)
                .group("server")
                .arity(-2)
                .sub(
                        subcommand("fence", "Makes the node ignore maps of earlier generations.", 3, this::fence),
                        subcommand("found", "Proposes the first voters and map of a group.", 3, this::found),
                        subcommand("map", "Returns the node's newest map.", 2, this::map),
                        subcommand("poll", "Returns the node's report once it has changed.", 4, this::poll),
                        subcommand("put", "Delivers a committed map.", 3, this::put),
                        command("standby", "Returns how far this master has followed the active group.")
                                .since(SINCE)
                                .group("server")
                                .arity(2)
                                .flags(ADMIN, NOSCRIPT, LOADING, NO_MULTI, CommandFlag.SHOWS_DATA)
                                .runs(this::standby),
                        Help.of(
                                "control",
                                SINCE,
                                "FENCE <generation>",
                                "    Ignore maps of earlier generations from now on, and return the newest map.",
                                "FOUND <json>",
                                "    Propose the first voters and map of a group. Returns the accepted proposal.",
                                "MAP",
                                "    Return the newest map.",
                                "POLL <sequence> <timeout-ms>",
                                "    Return the node's report as soon as its sequence number differs.",
                                "PUT <json>",
                                "    Deliver a committed map. Returns the node's report.",
                                "STANDBY",
                                "    Return how far this master has followed the active group.")));
    }

    private static Command subcommand(String name, String summary, int arity, Command.Handler handler) {
        return command(name, summary)
                .since(SINCE)
                .group("server")
                .arity(arity)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG, NO_MULTI, ALLOW_BUSY, CONTROL_PLANE)
                .runs(handler);
    }

    private void map(Call call) {
        write(call.out(), agent.state().map());
    }

    /** The reply waits like that of a read, so it is committed and from the current master. */
    private void standby(Call call) {
        ClusterMap map = agent.map();
        Shard own = agent.state().shard();
        if (map == null || own == null || call.onReplica() || dataset.persistence.isLoading()) {
            call.fail("ERR This server is not the master of a group of nodes");
            return;
        }
        SiteState site = dataset.control.site;
        write(
                call.out(),
                new StandbyReport(
                        site.isStandby(),
                        own.id(),
                        map.slotsOf(own),
                        dataset.replication.replid(),
                        dataset.changes.dataOffset(),
                        site.positions()));
    }

    private void put(Call call) {
        ClusterMap map = parse(call, ClusterMap.class);
        if (map != null) {
            reachedBy(call.session());
            agent.put(map, defer(call, agent::report));
        }
    }

    private void found(Call call) {
        Founding founding = parse(call, Founding.class);
        if (founding != null) {
            reachedBy(call.session());
            agent.found(founding, defer(call, () -> agent.report().founding()));
        }
    }

    private void fence(Call call) {
        long generation = call.integerArg(
                2, 1, Long.MAX_VALUE / ClusterMap.VERSIONS_PER_GENERATION - 1, "ERR generation is out of range");
        if (!call.failed()) {
            agent.fence(generation, defer(call, agent::map));
        }
    }

    private void poll(Call call) {
        long sequence = call.integerArg(2);
        long timeoutMillis = call.failed()
                ? 0
                : call.integerArg(3, 0, TIMEOUT_MILLIS_MAX, "ERR timeout is not an integer or out of range");
        if (call.failed()) {
            return;
        }
        reachedBy(call.session());
        Future<NodeReport> report = agent.poll(sequence, timeoutMillis);
        if (report.isComplete()) {
            write(call.out(), report.result());
        } else {
            Consumer<@Nullable String> pending = defer(call, report::result);
            report.onSuccess(_ -> pending.accept(null));
        }
    }

    /** Marks a voter's connection, which also shows the address at which this node is reached. */
    private void reachedBy(Session voter) {
        voter.options.set(Flag.VOTER, true);
        String local = voter.connection().localAddress();
        if (!voter.isUnixSocket() && local.contains(":") && !local.endsWith(":0")) {
            agent.reachedAt(HostPort.parse(local).host());
        }
    }

    private static <T> @Nullable T parse(Call call, Class<T> type) {
        try {
            return MapJson.read(new String(call.bytes(2), StandardCharsets.UTF_8), type);
        } catch (IllegalArgumentException e) {
            call.fail("ERR " + e.getMessage());
            return null;
        }
    }

    private static void write(Replies out, @Nullable Object value) {
        if (value == null) {
            out.nil();
        } else {
            out.bulk(MapJson.write(value).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Blocks the client. The returned callback takes an error, or null to reply with the value. */
    private static Consumer<@Nullable String> defer(Call call, Supplier<@Nullable Object> value) {
        DeferredCall reply = call.defer(DeferredCall.Work.ADMIN_IN_ANY_ROLE);
        return error -> reply.complete(error == null ? null : "ERR " + error, out -> write(out, value.get()));
    }
}
