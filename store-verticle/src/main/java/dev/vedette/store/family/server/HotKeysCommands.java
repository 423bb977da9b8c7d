package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.state.instance.ServerClock;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.stats.HotKeys;
import dev.vedette.store.state.stats.ServerStats;
import dev.vedette.store.state.stats.TopKeys;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** HOTKEYS, which finds the keys that cost the most execution time or network traffic. */
public final class HotKeysCommands {

    private static final int COUNT_MAX = 64;
    private static final int SECONDS_MAX = 1_000_000;
    private static final int LAST_SLOT = 16_383;
    private static final int MILLIS_PER_TICK = 10;
    private static final String SPECIAL = "request_policy:special";

    /** The clock and the event loop's CPU time at one moment. */
    private record Moment(long millis, HostDetails.CpuTimes cpu) {}

    /** A session. {@code end} is null while it is running. */
    private record Run(
            HotKeys keys, int count, Moment start, @Nullable Moment end) {}

    private final ServerClock clock;
    private final ServerStats stats;
    private @Nullable Run run;
    private Timers.@Nullable Timer deadline;

    public HotKeysCommands(ServerClock clock, ServerStats stats) {
        this.clock = clock;
        this.stats = stats;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("hotkeys", "Finds the most expensive keys. See the subcommands.")
                .since("8.6.0")
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .sub(
                        sub("get", 2, "Returns the results of the current or last session.")
                                .tips("nondeterministic_output", SPECIAL, "response_policy:special")
                                .runs(this::get),
                        sub("reset", 2, "Discards the results.").tips(SPECIAL).runs(this::reset),
                        sub("start", -2, "Starts tracking keys.").tips(SPECIAL).runs(this::start),
                        sub("stop", 2, "Stops tracking and keeps the results.")
                                .tips(SPECIAL)
                                .runs(this::stop),
                        Help.of(
                                "hotkeys",
                                "8.6.1",
                                "GET",
                                "    Show the results of the current or last session.",
                                "RESET",
                                "    Discard the results of a stopped session.",
                                "START METRICS <n> [CPU] [NET] [COUNT <keys>] [DURATION <seconds>] [SAMPLE <ratio>]",
                                "    Track the top <keys> (default: 10) by execution time, network bytes or both.",
                                "    SAMPLE tracks only one in <ratio> commands.",
                                "STOP",
                                "    Stop tracking and keep the results.")));
    }

    private static Command sub(String name, int arity, String summary) {
        return command(name, summary)
                .since("8.6.0")
                .group("server")
                .arity(arity)
                .flags(ADMIN, NOSCRIPT);
    }

    private Moment now() {
        return new Moment(clock.tick(), HostDetails.threadCpu());
    }

    private void start(Call call) {
        if (stats.hotKeys() != null) {
            call.fail("ERR hotkey tracking session already in progress");
            return;
        }
        if (call.argc() < 4 || !call.args().is(2, "metrics")) {
            call.fail("ERR METRICS parameter is required");
            return;
        }
        int end = 4 + (int) call.integerArg(3, 1, 2, "ERR METRICS count must be > 0 and <= 2");
        if (!call.failed() && end > call.argc()) {
            call.fail("ERR METRICS count does not match number of metric types provided");
        }
        boolean time = hasMetric(call, end, "CPU");
        boolean bytes = hasMetric(call, end, "NET");
        if (!call.failed() && !time && !bytes) {
            call.fail("ERR METRICS no valid metrics passed. Supported: CPU|NET");
        }
        long count = 10;
        long seconds = 0;
        long ratio = 1;
        for (int i = end; i < call.argc() && !call.failed(); i += 2) {
            switch (i + 1 < call.argc() ? call.args().latin(i).toLowerCase(Locale.ROOT) : "") {
                case "count" -> count = call.integerArg(i + 1, 1, COUNT_MAX, "ERR COUNT must be between 1 and 64");
                case "duration" ->
                    seconds = call.integerArg(i + 1, 1, SECONDS_MAX, "ERR DURATION must be between 1 and 1000000");
                case "sample" ->
                    ratio = call.integerArg(i + 1, 1, Integer.MAX_VALUE, "ERR SAMPLE ratio must be positive");
                case "slots" ->
                    call.fail(
                            call.inClusterMode()
                                    ? "ERR The SLOTS parameter is not supported"
                                    : "ERR SLOTS parameter cannot be used in non-cluster mode");
                default -> call.fail(Errors.SYNTAX);
            }
        }
        if (!call.failed()) {
            HotKeys keys = new HotKeys(time, bytes, (int) ratio);
            stats.attributeTo(keys);
            run = new Run(keys, (int) count, now(), null);
            deadline = seconds == 0 ? null : clock.after(seconds * 1000, this::endRun);
            call.out().ok();
        }
    }

    private static boolean hasMetric(Call call, int end, String metric) {
        boolean found = false;
        for (int i = 4; i < end && !call.failed(); i++) {
            if (call.args().latin(i).equalsIgnoreCase(metric)) {
                if (found) {
                    call.fail("ERR METRICS " + metric + " defined more than once!");
                }
                found = true;
            }
        }
        return found;
    }

    private void stop(Call call) {
        if (stats.hotKeys() == null) {
            call.out().nil();
            return;
        }
        if (deadline != null) {
            deadline.cancel();
        }
        endRun();
        call.out().ok();
    }

    private void endRun() {
        stats.attributeTo(null);
        if (run != null) {
            run = new Run(run.keys, run.count, run.start, now());
        }
    }

    private void reset(Call call) {
        if (stats.hotKeys() != null) {
            call.fail("ERR hotkey tracking session in progress, stop tracking first");
        } else {
            run = null;
            call.out().ok();
        }
    }

    private void get(Call call) {
        Replies out = call.out();
        if (run == null) {
            out.nil();
            return;
        }
        HotKeys keys = run.keys;
        Moment start = run.start;
        Moment end = run.end == null ? now() : run.end;
        out.array(1);
        out.map(7 + (keys.byTime == null ? 0 : 3) + (keys.byBytes == null ? 0 : 2));
        field(out, "tracking-active", run.end == null ? 1 : 0);
        field(out, "sample-ratio", keys.sampleRatio);
        out.bulk("selected-slots");
        out.array(1);
        out.array(2);
        out.integer(0);
        out.integer(LAST_SLOT);
        field(out, "all-commands-all-slots-us", keys.totalNanos() / 1000);
        field(out, "net-bytes-all-commands-all-slots", keys.totalBytes());
        field(out, "collection-start-time-unix-ms", start.millis);
        field(out, "collection-duration-ms", end.millis - start.millis);
        if (keys.byTime != null) {
            field(out, "total-cpu-time-user-ms", (end.cpu.userTicks() - start.cpu.userTicks()) * MILLIS_PER_TICK);
            field(out, "total-cpu-time-sys-ms", (end.cpu.systemTicks() - start.cpu.systemTicks()) * MILLIS_PER_TICK);
        }
        if (keys.byBytes != null) {
            field(out, "total-net-bytes", keys.totalBytes());
        }
        if (keys.byTime != null) {
            ranking(out, "by-cpu-time-us", keys.byTime.top(run.count), 1000);
        }
        if (keys.byBytes != null) {
            ranking(out, "by-net-bytes", keys.byBytes.top(run.count), 1);
        }
    }

    private static void field(Replies out, String name, long value) {
        out.bulk(name);
        out.integer(value);
    }

    private static void ranking(Replies out, String name, List<TopKeys.Total> top, int divisor) {
        out.bulk(name);
        out.array(2L * top.size());
        for (TopKeys.Total total : top) {
            out.bulk(total.key().bytes());
            out.integer(total.weight() / divisor);
        }
    }
}
