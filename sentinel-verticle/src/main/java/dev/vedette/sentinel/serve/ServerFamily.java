package dev.vedette.sentinel.serve;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_MULTI;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.sentinel.decide.Moment.NEVER;
import static dev.vedette.sentinel.serve.SentinelCommand.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.CommandCommands;
import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.QuorumStatus;
import dev.vedette.file.BuildCommit;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.decide.State;
import dev.vedette.wire.resp.RedisVersion;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsInfo;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Implements INFO, ROLE and SHUTDOWN. */
final class ServerFamily {

    private static final List<String> SECTIONS = List.of("server", "clients", "cpu", "stats", "tls", "sentinel");
    /** A non-default INFO section, included only by name or with {@code everything}. */
    private static final String MASTERS = "masters";

    private static final List<String> SHUTDOWN_WORDS = List.of("nosave", "save", "now", "force", "abort", "safe");
    private static final long USEC_PER_MS = 1000;

    private final ServerContext server;
    private final SentinelAccess access;
    private final Facts facts;
    private final @Nullable Encryption encryption;

    /** The constant fields of INFO server. */
    record Facts(String executable, String configFile, String version, String runId, long startedMs) {}

    ServerFamily(ServerContext server, SentinelAccess access, Facts facts, @Nullable Encryption encryption) {
        this.server = server;
        this.access = access;
        this.facts = facts;
        this.encryption = encryption;
    }

    List<SentinelCommand> commands() {
        return List.of(
                command("info", "Returns information about the sentinel and its monitored masters.")
                        .arity(-1)
                        .flags(LOADING, STALE)
                        .acl(AclCategory.DANGEROUS)
                        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
                        .runs(call -> call.answer(
                                ReplyValues.text(info(sections(call.words().subList(1, call.size())))))),
                command("role", "Returns the role 'sentinel' and the names of the monitored masters.")
                        .since("2.8.12")
                        .arity(1)
                        .flags(NOSCRIPT, LOADING, STALE, FAST)
                        .acl(AclCategory.ADMIN, AclCategory.DANGEROUS)
                        .runs(this::role),
                command("shutdown", "Shuts down the sentinel.")
                        .arity(-1)
                        .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY)
                        .runs(this::shutdown),
                SentinelCommand.of(new CommandCommands(server.table()).command(), SentinelCall::client));
    }

    // ------------------------------------------------------------------ ROLE, SHUTDOWN

    private void role(SentinelCall call) {
        List<String> names = new ArrayList<>();
        access.state().masters().forEach(master -> names.add(master.name()));
        call.answer(Reply.Array.of(ReplyValues.text("sentinel"), ReplyValues.texts(names)));
    }

    private void shutdown(SentinelCall call) {
        Set<String> words = new LinkedHashSet<>();
        for (String word : call.words().subList(1, call.size())) {
            words.add(word.toLowerCase(Locale.ROOT));
        }
        boolean contradicts =
                words.contains("abort") && words.size() > 1 || words.contains("save") && words.contains("nosave");
        if (contradicts || !SHUTDOWN_WORDS.containsAll(words)) {
            call.answer(ReplyValues.error("syntax error"));
        } else if (words.contains("abort")) {
            call.answer(ReplyValues.error("No shutdown in progress."));
        } else {
            // As in Redis, a successful SHUTDOWN closes the connection without a reply.
            access.exit(0);
        }
    }

    // ------------------------------------------------------------------ INFO

    /** Returns the sections that the INFO arguments select. */
    private static Set<String> sections(List<String> words) {
        if (words.isEmpty()) {
            return Set.copyOf(SECTIONS);
        }
        Set<String> wanted = new LinkedHashSet<>();
        for (String word : words) {
            String section = word.toLowerCase(Locale.ROOT);
            if (Set.of("all", "everything", "default").contains(section)) {
                wanted.addAll(SECTIONS);
                if (section.equals("everything")) {
                    wanted.add(MASTERS);
                }
            } else {
                wanted.add(section);
            }
        }
        return wanted;
    }

    /** Returns the INFO output for these sections. */
    String info(Set<String> sections) {
        StringBuilder text = new StringBuilder();
        Map<String, String> tls = TlsInfo.fields(encryption, System.currentTimeMillis());
        for (String section : List.of("server", "tls", "clients", "stats", "cpu", "sentinel", MASTERS)) {
            if (sections.contains(section) && !(section.equals("tls") && tls.isEmpty())) {
                if (!text.isEmpty()) {
                    text.append("\r\n");
                }
                switch (section) {
                    case "server" -> server(text);
                    case "tls" -> {
                        text.append("# TLS\r\n");
                        tls.forEach((field, value) -> line(text, field, value));
                    }
                    case "clients" -> clients(text);
                    case "stats" -> stats(text);
                    case "cpu" -> cpu(text);
                    case MASTERS -> masters(text);
                    default -> sentinel(text);
                }
            }
        }
        return text.toString();
    }

    /** Returns the INFO output with all sections. */
    String wholeInfo() {
        return info(sections(List.of("everything")));
    }

    private static void line(StringBuilder text, String field, Object value) {
        text.append(field).append(':').append(value).append("\r\n");
    }

    private void server(StringBuilder text) {
        long upSeconds = (access.nowMs() - facts.startedMs) / 1000;
        text.append("# Server\r\n");
        line(text, "redis_version", RedisVersion.TEXT);
        line(text, "server_name", "vedette");
        line(text, "vedette_version", facts.version);
        line(text, "redis_git_sha1", BuildCommit.CURRENT.id());
        line(text, "redis_git_dirty", BuildCommit.CURRENT.modified() ? "1" : "0");
        line(text, "redis_mode", "sentinel");
        line(
                text,
                "os",
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"));
        line(text, "arch_bits", 64);
        line(text, "java_version", System.getProperty("java.version"));
        line(text, "process_id", ProcessHandle.current().pid());
        line(text, "run_id", facts.runId);
        line(text, "tcp_port", access.config().anyPort());
        line(text, "server_time_usec", System.currentTimeMillis() * USEC_PER_MS);
        line(text, "uptime_in_seconds", upSeconds);
        line(text, "uptime_in_days", upSeconds / 86_400);
        line(text, "executable", facts.executable);
        line(text, "config_file", facts.configFile);
        String zone = access.config().show("availability-zone");
        if (!zone.isEmpty()) {
            line(text, "availability_zone", zone.replaceAll("[\r\n]", " "));
        }
    }

    private void clients(StringBuilder text) {
        text.append("# Clients\r\n");
        line(text, "connected_clients", server.clientCount());
        line(text, "cluster_connections", 0);
        line(text, "maxclients", access.config().maxClients());
        line(text, "blocked_clients", 0);
        line(text, "tracking_clients", 0);
    }

    private void stats(StringBuilder text) {
        ServerContext.Counters counters = server.counters();
        Set<String> channels = new LinkedHashSet<>();
        Set<String> patterns = new LinkedHashSet<>();
        for (Client client : server.clients()) {
            channels.addAll(client.channels());
            patterns.addAll(client.patterns());
        }
        text.append("# Stats\r\n");
        line(text, "total_connections_received", counters.connections);
        line(text, "total_commands_processed", counters.commands);
        line(text, "total_net_input_bytes", counters.bytesIn);
        line(text, "rejected_connections", counters.rejectedConnections);
        line(text, "pubsub_channels", channels.size());
        line(text, "pubsub_patterns", patterns.size());
        line(text, "total_error_replies", counters.errorReplies);
        counters.denials.report((field, count) -> line(text, field, count));
    }

    /** Appends the CPU times of this process and its finished scripts, read from /proc. */
    private static void cpu(StringBuilder text) {
        long hertz = 100; // USER_HZ, the unit of /proc, is 100 on every Linux that runs Java
        long[] ticks = new long[4];
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            for (int i = 0; i < 4; i++) {
                ticks[i] = Long.parseLong(fields[11 + i]);
            }
        } catch (IOException | NumberFormatException noProc) {
            // Without /proc, only the total CPU time is available.
            ticks[0] = ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
                            .getProcessCpuTime()
                    * hertz
                    / 1_000_000_000L;
        }
        text.append("# CPU\r\n");
        String[] names = {"used_cpu_user", "used_cpu_sys", "used_cpu_user_children", "used_cpu_sys_children"};
        for (int i : new int[] {1, 0, 3, 2}) {
            line(text, names[i], String.format(Locale.ROOT, "%.6f", ticks[i] / (double) hertz));
        }
    }

    private void sentinel(StringBuilder text) {
        State state = access.state();
        List<SentinelAccess.Script> scripts = access.scripts();
        text.append("# Sentinel\r\n");
        line(text, "sentinel_masters", state.masters().size());
        line(text, "sentinel_tilt", state.tilt() ? 1 : 0);
        line(text, "sentinel_tilt_since_seconds", state.tilt() ? (access.nowMs() - state.tiltSinceMs()) / 1000 : -1);
        line(
                text,
                "sentinel_running_scripts",
                scripts.stream().filter(SentinelAccess.Script::running).count());
        line(text, "sentinel_scripts_queue_length", scripts.size());
        int flags = 0;
        for (State.SimulatedFailure failure : state.simulatedFailures()) {
            flags |= 1 << failure.ordinal();
        }
        line(text, "sentinel_simulate_failure_flags", flags);
        String unsaved = state.unsaved();
        if (unsaved != null) {
            line(text, "sentinel_last_save_status", "err");
            line(text, "sentinel_last_save_error", unsaved + " (this sentinel monitors but cannot vote)");
        }
        int number = 0;
        for (Master monitored : state.masters()) {
            Master master = monitored.asAnnounced();
            String status =
                    master.down().down() ? "odown" : master.node().health().down() ? "sdown" : "ok";
            line(
                    text,
                    "master" + number++,
                    "name=" + master.name() + ",status=" + status + ",address="
                            + master.node().address().shown(access.rules()) + ":"
                            + master.node().address().port() + ",slaves="
                            + master.replicas().size() + ",sentinels="
                            + (master.sentinels().size() + 1));
        }
        number = 0;
        for (Master master : state.masters()) {
            QuorumStatus quorum = access.quorum().status(master);
            if (!quorum.isOff()) {
                line(text, "quorum" + number++, QuorumCommands.infoLine(master, quorum));
            }
        }
        number = 0;
        for (String risk : access.failoverRisks()) {
            line(text, "failover_risk" + number++, risk);
        }
        text.append(access.host().info());
    }

    /** Appends the main fields of SENTINEL MASTER and CKQUORUM for each master, for consumers that read only INFO. */
    private void masters(StringBuilder text) {
        State state = access.state();
        text.append("# Masters\r\n");
        int number = 0;
        for (Master monitored : state.masters()) {
            Master master = monitored.asAnnounced();
            Quorum quorum = Quorum.of(state, master);
            long replicasUp = 0;
            for (Replica replica : master.replicas()) {
                replicasUp += replica.node().health().down() ? 0 : 1;
            }
            long repliedMs = master.node().link().availableMs();
            line(
                    text,
                    "master_details" + number++,
                    "name=" + master.name() + ",address="
                            + master.node().address().shown(access.rules()) + ":"
                            + master.node().address().port()
                            + ",ckquorum=" + (quorum.reached() ? "ok" : "err")
                            + ",message=" + quorum.message()
                            + ",ok_sentinels=" + quorum.usable()
                            + ",ok_slaves=" + replicasUp
                            + ",quorum=" + master.settings().quorum()
                            + ",down_after_milliseconds=" + master.settings().downAfterMs()
                            + ",failover_timeout=" + master.settings().failoverTimeoutMs()
                            + ",parallel_syncs=" + master.settings().parallelSyncs()
                            + ",config_epoch=" + master.configEpoch()
                            + ",last_ok_ping_reply=" + (repliedMs == NEVER ? 0 : access.nowMs() - repliedMs));
        }
    }
}
