package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.command.LatencyHistogram;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.stats.LatencyMonitor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** LATENCY and its subcommands. */
public final class LatencyCommands {

    private static final String GROUP = "server";
    private static final String NONDETERMINISTIC = "nondeterministic_output";
    private static final String ALL_NODES = "request_policy:all_nodes";
    private static final String ALL_SUCCEEDED = "response_policy:all_succeeded";
    private static final String SPECIAL = "response_policy:special";

    private final Instance instance;
    private final LatencyMonitor latency;

    public LatencyCommands(Instance instance, LatencyMonitor latency) {
        this.instance = instance;
        this.latency = latency;
    }

    public List<Command> family() {
        return List.of(latency());
    }

    private static Command sub(String name, String summary, String since, int arity, Command.Handler handler) {
        return command(name, summary).since(since).group(GROUP).arity(arity).runs(handler);
    }

    private Command latency() {
        String since = "2.8.13";
        return command("latency", "Reports latency spikes and command latencies. See the subcommands.")
                .since(since)
                .complexity("Depends on the subcommand.")
                .group(GROUP)
                .arity(-2)
                .sub(
                        latencySub(
                                "doctor",
                                "Analyzes the latency spikes and suggests remedies.",
                                since,
                                2,
                                this::latencyDoctor),
                        latencySub(
                                "graph",
                                "Draws an event's latency spikes as an ASCII chart.",
                                since,
                                3,
                                this::latencyGraph),
                        latencySub(
                                        "histogram",
                                        "Returns latency histograms of commands.",
                                        "7.0.0",
                                        -2,
                                        LatencyCommands::histogram)
                                .complexity("O(N) for N commands shown."),
                        latencySub("history", "Lists an event's latency spikes.", since, 3, this::latencyHistory),
                        latencySub(
                                "latest",
                                "Returns each event's latest and highest latency spike.",
                                since,
                                2,
                                this::latest),
                        sub("reset", "Clears the recorded latency spikes.", since, -2, this::latencyReset)
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                                .tips(ALL_NODES, ALL_SUCCEEDED),
                        Help.of(
                                "latency",
                                since,
                                "DOCTOR",
                                "    Analyze the latency spikes and suggest remedies.",
                                "GRAPH <event>",
                                "    Draw an event's latency spikes as an ASCII chart.",
                                "HISTORY <event>",
                                "    List an event's latency spikes with their timestamps.",
                                "LATEST",
                                "    Show the latest and highest latency spike of each event.",
                                "RESET [<event> ...]",
                                "    Clear the given events, or all events if none is given.",
                                "HISTOGRAM [<command> ...]",
                                "    Show a latency histogram for each command."));
    }

    private static Command latencySub(String name, String summary, String since, int arity, Command.Handler handler) {
        return sub(name, summary, since, arity, handler)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .tips(NONDETERMINISTIC, ALL_NODES, SPECIAL);
    }

    private void latest(Call call) {
        Map<String, LatencyMonitor.Event> events = latency.events();
        call.out().array(events.size());
        events.forEach((name, event) -> {
            call.out().array(4);
            call.out().bulk(name);
            call.out().integer(event.latest().timeSeconds());
            call.out().integer(event.latest().millis());
            call.out().integer(event.maxMillis());
        });
    }

    private void latencyHistory(Call call) {
        LatencyMonitor.Event event = latency.event(call.args().text(2));
        List<LatencyMonitor.Sample> samples = event == null ? List.of() : event.samples();
        call.out().array(samples.size());
        for (LatencyMonitor.Sample sample : samples) {
            call.out().array(2);
            call.out().integer(sample.timeSeconds());
            call.out().integer(sample.millis());
        }
    }

    private void latencyReset(Call call) {
        int count = 0;
        if (call.argc() == 2) {
            count = latency.reset();
        }
        for (int i = 2; i < call.argc(); i++) {
            count += latency.reset(call.args().text(i)) ? 1 : 0;
        }
        call.out().integer(count);
    }

    private void latencyGraph(Call call) {
        String name = call.args().text(2);
        LatencyMonitor.Event event = latency.event(name);
        if (event == null) {
            call.fail("ERR No samples available for event '" + name + "'");
            return;
        }
        text(call, LatencyReport.graph(name, event, call.wallMillis() / 1000));
    }

    private void latencyDoctor(Call call) {
        text(call, LatencyReport.advice(instance.settings(), latency));
    }

    private static void text(Call call, String text) {
        call.out().verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
    }

    private static void histogram(Call call) {
        int mark = call.out().open();
        int shown = 0;
        if (call.argc() == 2) {
            for (Command command : call.commands().all()) {
                shown += histograms(call.out(), command);
            }
        }
        for (int i = 2; i < call.argc(); i++) {
            Command command = call.commands().get(call.args().text(i));
            shown += command == null ? 0 : histograms(call.out(), command);
        }
        call.out().closeMap(mark, shown);
    }

    /**
     * Writes the histograms of a command and its subcommands, skipping those without samples. Returns the number
     * written.
     */
    private static int histograms(Replies out, Command command) {
        int shown = 0;
        LatencyHistogram histogram = command.stats.latency();
        if (histogram != null) {
            out.bulk(command.fullName());
            histogram(out, histogram);
            shown++;
        }
        for (Command sub : command.subcommands().values()) {
            shown += histograms(out, sub);
        }
        return shown;
    }

    private static void histogram(Replies out, LatencyHistogram histogram) {
        out.map(2);
        out.field("calls", histogram.count());
        out.bulk("histogram_usec");
        int mark = out.open();
        int pairs = 0;
        long counted = 0;
        long before = 0;
        for (long nanos = 1024; counted < histogram.count(); nanos *= 2) {
            // As in Redis, each bucket extends to the end of the histogram cell that starts at the power of two.
            long end = nanos + nanos / 128 - 1;
            long more = histogram.countBetween(before, end);
            before = end;
            if (more > 0) {
                counted += more;
                out.integer(end / 1000);
                out.integer(counted);
                pairs++;
            }
        }
        out.closeMap(mark, pairs);
    }
}
