package dev.vedette.metrics;

import dev.vedette.info.InfoFields;
import io.prometheus.metrics.model.snapshots.Labels;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Converts the INFO output of one server or sentinel to metrics. Names, types and labels match redis_exporter's;
 * additional metrics start with {@code vedette_}.
 */
public final class InfoMetrics {

    private static final Pattern REPLICA = Pattern.compile("slave\\d+");
    private static final Pattern DATABASE = Pattern.compile("db\\d+");
    private static final Pattern GUARDED = Pattern.compile("master\\d+");
    private static final Pattern GUARDED_DETAILS = Pattern.compile("master_details\\d+");

    private static final String COMMAND = "cmdstat_";
    private static final String ERROR = "errorstat_";
    private static final String PERCENTILES = "latency_percentiles_usec_";

    /**
     * The default number of databases. These are exported even when empty, so that a sum over them is 0 rather than
     * absent.
     */
    private static final int DATABASES = 16;

    private static final double MICROS = 1e6;

    private final InfoFields info;
    private final Labels node;
    private final Samples into;

    private InfoMetrics(InfoFields info, Labels node, Samples into) {
        this.info = info;
        this.node = node;
        this.into = into;
    }

    /**
     * Renders the metrics for a node's own endpoint, without an {@code instance} label. May run on any thread.
     *
     * @param info the output of {@code INFO everything}
     * @param nowMillis the time on the node's clock
     */
    public static Buffer text(String info, long nowMillis) {
        return text(info, Map.of(), nowMillis);
    }

    /** The same for a process with several servers, whose metrics have their port as a label. */
    public static Buffer text(String info, Map<Integer, String> infoByPort, long nowMillis) {
        Samples samples = new Samples();
        infoByPort.forEach(
                (port, text) -> add(InfoFields.parse(text), Labels.of("port", port.toString()), nowMillis, samples));
        add(InfoFields.parse(info), Labels.EMPTY, nowMillis, samples);
        return samples.text();
    }

    /** Adds the metrics of a reachable node, with the labels {@code node}. */
    public static void add(InfoFields info, Labels node, long nowMillis, Samples into) {
        InfoMetrics metrics = new InfoMetrics(info, node, into);
        up(node, true, into);
        PlainFields.add(info, node, into);
        QuorumMetrics.add(info, node, into);
        metrics.identity(nowMillis);
        metrics.eachField();
        if (!info.text("role").isEmpty()) {
            metrics.databases();
            metrics.replication();
        }
    }

    /** Adds {@code redis_up}, the only metric of an unreachable node. */
    public static void up(Labels node, boolean up, Samples into) {
        into.gauge("redis_up", "Whether the server or sentinel is reachable.", node, up ? 1 : 0);
    }

    private Labels labels(String... namesAndValues) {
        return node.merge(Labels.of(namesAndValues));
    }

    private void identity(long nowMillis) {
        List<String> labels = new ArrayList<>();
        for (String field : List.of(
                "role",
                "redis_version",
                "redis_build_id",
                "redis_mode",
                "os",
                "maxmemory_policy",
                "tcp_port",
                "run_id",
                "process_id",
                "master_replid")) {
            labels.add(field);
            labels.add(info.text(field));
        }
        String vedette = info.text("vedette_version");
        if (!vedette.isEmpty()) {
            labels.add("vedette_version");
            labels.add(vedette);
        }
        into.gauge(
                "redis_instance_info",
                "Role, version and identity of the node, as labels.",
                labels(labels.toArray(String[]::new)),
                1);
        double upSeconds = PlainFields.value(info.text("uptime_in_seconds"));
        if (upSeconds >= 0) {
            into.gauge(
                    "redis_start_time_seconds",
                    "When the process started, in seconds since 1970.",
                    node,
                    nowMillis / 1000.0 - upSeconds);
        }
        double forkMicros = PlainFields.value(info.text("latest_fork_usec"));
        if (forkMicros >= 0) {
            into.gauge("redis_latest_fork_seconds", "Duration of the latest fork.", node, forkMicros / MICROS);
        }
        double slowMicros = PlainFields.value(info.text("slowlog_last_usec"));
        if (slowMicros >= 0) {
            into.gauge(
                    "redis_last_slow_execution_duration_seconds",
                    "Duration of the latest command in the slow log.",
                    node,
                    slowMicros / MICROS);
        }
    }

    // ------------------------------------------------------------------ repeated fields

    private void eachField() {
        Map<String, Map<String, String>> commands = new HashMap<>();
        Map<String, Map<String, String>> percentiles = new HashMap<>();
        for (Map<String, String> fields : info.sections().values()) {
            fields.forEach((field, value) -> {
                Map<String, String> parts = InfoFields.parts(value);
                if (field.startsWith(COMMAND)) {
                    commands.put(field.substring(COMMAND.length()), parts);
                } else if (field.startsWith(PERCENTILES)) {
                    percentiles.put(field.substring(PERCENTILES.length()), parts);
                } else if (field.startsWith(ERROR)) {
                    error(field.substring(ERROR.length()), parts);
                } else if (REPLICA.matcher(field).matches()) {
                    replica(parts);
                } else if (GUARDED.matcher(field).matches()) {
                    guarded(parts);
                } else if (GUARDED_DETAILS.matcher(field).matches()) {
                    guardedDetails(parts);
                }
            });
        }
        commands.forEach(this::command);
        percentiles.forEach((command, values) -> latency(command, values, commands.getOrDefault(command, Map.of())));
    }

    private static double number(Map<String, String> parts, String name) {
        return PlainFields.value(parts.getOrDefault(name, ""));
    }

    /** Returns a numeric INFO field, or {@code missing} if it is absent. */
    private double number(String field, double missing) {
        double value = PlainFields.value(info.text(field));
        return Double.isNaN(value) ? missing : value;
    }

    private void error(String code, Map<String, String> parts) {
        into.counter(
                "redis_errors_total",
                "Error replies, by the error's first word.",
                labels("err", code),
                number(parts, "count"));
    }

    private void command(String command, Map<String, String> stats) {
        Labels labels = labels("cmd", command);
        into.counter("redis_commands_total", "Calls, by command.", labels, number(stats, "calls"));
        into.counter(
                "redis_commands_duration_seconds_total",
                "Total execution time, by command.",
                labels,
                number(stats, "usec") / MICROS);
        into.counter(
                "redis_commands_rejected_calls_total",
                "Calls that were rejected before execution, by command.",
                labels,
                number(stats, "rejected_calls"));
        into.counter(
                "redis_commands_failed_calls_total",
                "Calls that ended in an error, by command.",
                labels,
                number(stats, "failed_calls"));
    }

    /**
     * Writes the summary's series individually. redis_exporter labels quantiles from 0 to 100, which the Prometheus
     * library rejects.
     */
    private void latency(String command, Map<String, String> percentiles, Map<String, String> stats) {
        String help = "Durations of calls in microseconds, by command.";
        percentiles.forEach((percentile, micros) -> into.gauge(
                "redis_latency_percentiles_usec",
                help,
                labels("cmd", command, "quantile", percentile.replaceFirst("^p", "")),
                PlainFields.value(micros)));
        Labels labels = labels("cmd", command);
        into.add(Samples.Type.UNTYPED, "redis_latency_percentiles_usec_count", help, labels, number(stats, "calls"));
        into.add(Samples.Type.UNTYPED, "redis_latency_percentiles_usec_sum", help, labels, number(stats, "usec"));
    }

    private void databases() {
        Map<String, String> keyspace = info.sections().getOrDefault("Keyspace", Map.of());
        for (int i = 0; i < DATABASES; i++) {
            if (!keyspace.containsKey("db" + i)) {
                keys("db" + i, 0, 0);
            }
        }
        keyspace.forEach((database, value) -> {
            if (DATABASE.matcher(database).matches()) {
                Map<String, String> parts = InfoFields.parts(value);
                keys(database, number(parts, "keys"), number(parts, "expires"));
                double ttlMillis = number(parts, "avg_ttl");
                if (ttlMillis >= 0) {
                    into.gauge(
                            "redis_db_avg_ttl_seconds",
                            "Average time to live of keys that expire, by database.",
                            labels("db", database),
                            ttlMillis / 1000);
                }
            }
        });
    }

    private void keys(String database, double keys, double expiring) {
        into.gauge("redis_db_keys", "Keys, by database.", labels("db", database), keys);
        into.gauge(
                "redis_db_keys_expiring", "Keys with a time to live, by database.", labels("db", database), expiring);
    }

    // ------------------------------------------------------------------ replication

    private void replication() {
        String vedette = info.text("vedette_version");
        if (!vedette.isEmpty()) {
            // INFO includes these fields only after the first lost write.
            into.counter(
                    "vedette_lost_writes_total",
                    "Writes that this server accepted but its new master lacked. They are saved in files.",
                    node,
                    number("lost_writes", 0));
            into.counter(
                    "vedette_lost_writes_files_total",
                    "Files created for lost writes.",
                    node,
                    number("lost_writes_files", 0));
            into.gauge(
                    "vedette_replica_apply_failed",
                    "Whether this replica needs a full sync because it could not apply a command from its master.",
                    node,
                    number("replica_apply_failed", 0));
        }
        String master = info.text("master_host");
        if (master.isEmpty()) {
            return;
        }
        String port = info.text("master_port");
        Labels link = labels("master_host", master, "master_port", port);
        into.gauge(
                "redis_master_link_up",
                "Whether the replica is connected to its master.",
                link,
                info.text("master_link_status").equals("up") ? 1 : 0);
        into.gauge(
                "redis_master_last_io_seconds_ago",
                "Seconds since the replica last received data from its master; -1 while the link is down.",
                link,
                number("master_last_io_seconds_ago", -1));
        into.gauge(
                "redis_master_sync_in_progress",
                "Whether a full synchronization is in progress.",
                link,
                number("master_sync_in_progress", 0));
        into.gauge(
                "redis_slave_repl_offset",
                "Replication offset that the replica has applied.",
                link,
                number("slave_repl_offset", 0));
        into.gauge(
                "redis_slave_info",
                "The replica's master and read-only setting, as labels.",
                labels("master_host", master, "master_port", port, "read_only", info.text("slave_read_only")),
                1);
    }

    private void replica(Map<String, String> replica) {
        String state = replica.getOrDefault("state", "");
        Labels labels = labels(
                "slave_ip", replica.getOrDefault("ip", ""),
                "slave_port", replica.getOrDefault("port", ""),
                "slave_state", state);
        double offset = number(replica, "offset");
        double lagSeconds = number(replica, "lag");
        if (!(offset >= 0)) {
            return;
        }
        into.gauge(
                "redis_connected_slave_offset_bytes",
                "Replication offset that the replica has acknowledged.",
                labels,
                offset);
        if (lagSeconds >= 0) {
            into.gauge(
                    "redis_connected_slave_lag_seconds",
                    "Seconds since the replica's latest acknowledgement.",
                    labels,
                    lagSeconds);
        }
        if (state.equals("online")) {
            into.gauge(
                    "vedette_connected_slave_lag_bytes",
                    "Bytes of the replication stream that the replica has not acknowledged.",
                    labels,
                    Math.max(0, number("master_repl_offset", 0) - offset));
        }
    }

    // ------------------------------------------------------------------ sentinels

    private void guarded(Map<String, String> master) {
        String name = master.getOrDefault("name", "");
        String address = master.getOrDefault("address", "");
        String status = master.getOrDefault("status", "");
        if (name.isEmpty()) {
            return;
        }
        Labels labels = labels("master_name", name, "master_address", address);
        into.gauge(
                "redis_sentinel_master_status",
                "Whether the sentinel considers the master reachable.",
                labels("master_name", name, "master_address", address, "master_status", status),
                status.equals("ok") ? 1 : 0);
        into.gauge("redis_sentinel_master_slaves", "Replicas known.", labels, number(master, "slaves"));
        into.gauge("redis_sentinel_master_sentinels", "Sentinels known.", labels, number(master, "sentinels"));
    }

    /** Adds details that only Vedette's sentinels include in INFO. redis_exporter gets them from SENTINEL commands. */
    private void guardedDetails(Map<String, String> master) {
        String name = master.getOrDefault("name", "");
        Labels labels = labels("master_name", name, "master_address", master.getOrDefault("address", ""));
        into.gauge(
                "redis_sentinel_master_ckquorum_status",
                "Whether enough sentinels are up for a failover.",
                labels("master_name", name, "message", master.getOrDefault("message", "")),
                number(master, "ckquorum"));
        String[][] figures = {
            {"redis_sentinel_master_ok_sentinels", "ok_sentinels", "Sentinels that are up."},
            {"redis_sentinel_master_ok_slaves", "ok_slaves", "Replicas that are up."},
            {"redis_sentinel_master_setting_ckquorum", "quorum", "The configured quorum."},
            {
                "redis_sentinel_master_setting_down_after_milliseconds",
                "down_after_milliseconds",
                "The configured down-after-milliseconds."
            },
            {"redis_sentinel_master_setting_failover_timeout", "failover_timeout", "The configured failover-timeout."},
            {"redis_sentinel_master_setting_parallel_syncs", "parallel_syncs", "The configured parallel-syncs."},
            {"redis_sentinel_master_config_epoch", "config_epoch", "The epoch of the latest failover."},
        };
        for (String[] figure : figures) {
            into.gauge(figure[0], figure[2], labels, number(master, figure[1]));
        }
        into.gauge(
                "redis_sentinel_master_last_ok_ping_reply_seconds",
                "Seconds since the master's latest valid reply to PING.",
                labels,
                number(master, "last_ok_ping_reply") / 1000);
    }
}
