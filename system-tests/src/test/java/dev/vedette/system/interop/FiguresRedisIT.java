package dev.vedette.system.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.testkit.Eventually;
import dev.vedette.testkit.Maker;
import dev.vedette.testkit.Node;
import dev.vedette.testkit.Servers;
import dev.vedette.testkit.TestClient;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares INFO, MEMORY STATS and CLIENT LIST with a redis-server's after the same commands. Each metric must have the same
 * format and, unless it is listed below, the same value or magnitude, so that alerts written for Redis do not fire.
 */
class FiguresRedisIT {

    /** A value's format. A parser for one format may fail on another. */
    private enum Kind {
        WHOLE("-?\\d+"),
        DECIMAL("-?\\d+\\.\\d+"),
        PERCENT("\\d+\\.\\d+%"),
        BYTES_FOR_PEOPLE("\\d+(\\.\\d+)?[BKMGT]"),
        HEXADECIMAL("[0-9a-f]{15,}"),
        WORDS(".*");

        private final Pattern pattern;

        Kind(String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        static Kind of(String value) {
            return Arrays.stream(values())
                    .filter(kind -> kind.pattern.matcher(value).matches())
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Measured values may differ by this factor. */
    private static final double TIMES_MAX = 4;

    private static final Pattern MEASURED = Pattern.compile(
            "used_memory(_(human|peak|peak_human|peak_perc|overhead|startup|dataset|dataset_perc|lua|lua_human|vm_.*))?"
                    + "|used_memory_scripts_eval|lua\\.caches|mem_fragmentation_ratio|rss_overhead_ratio"
                    + "|mem_replication_backlog|mem_total_replication_buffers|replication\\.backlog"
                    + "|(peak|total|startup)\\.allocated|overhead\\.total|keys\\.bytes-per-key|dataset\\..*|peak\\.percentage"
                    + "|.*\\.ratio|fragmentation|lru_clock|server_time_usec|rdb_last_save_time|db0\\.avg_ttl");

    /** Values that are specific to a process, timings, and known differences. */
    private static final Pattern ONLY_OF_THE_SAME_KIND =
            Pattern.compile("redis_version|redis_build_id|multiplexing_api|atomicvar_api"
                    + "|gcc_version|process_id|run_id|tcp_port|executable|config_file|uptime_in_seconds|mem_allocator|master_replid"
                    + "|id|addr|laddr|fd|age|idle"
                    + "|.*_cpu_.*|.*usec.*|latency_percentiles.*|instantaneous_.*|total_reads_processed|total_writes_processed"
                    // The JVM itself takes about 100 MB.
                    + "|used_memory_rss(_human)?|allocator[._-].*|allocator-.*|rss[_-]overhead[._-]bytes|(mem_)?fragmentation[._]bytes"
                    // Vedette's hash tables are smaller.
                    + "|db\\.0\\.overhead\\.hashtable\\..*"
                    // Vedette's clients share their request and reply buffers.
                    + "|mem_clients_normal|clients\\.normal|client_recent_max_.*|qbuf-free|rbs|rbp|tot-mem|reply_buffer_.*"
                    // These depend on the number of polls and ACKs. A new Vedette replica does not request a partial
                    // resync.
                    + "|total_connections_received|total_commands_processed|total_net_.*|cmdstat_(info|ping|psync|replconf)\\..*"
                    + "|slave0\\.(port|offset|lag)|master_port|master_last_io_seconds_ago|.*repl_offset|repl_backlog_histlen"
                    + "|sync_partial_err"
                    // Redis forks for a full sync.
                    + "|rdb_last_bgsave_time_sec|rdb_last_cow_size|total_forks"
                    // Unsent stream data is in the backlog, which Redis attributes to the replica.
                    + "|oll|omem"
                    // Redis counts empty tables.
                    + "|used_memory_(functions|scripts|scripts_human)|functions\\.caches");

    private static final List<String> OURS = List.of(
            "server_name",
            "vedette_version",
            "vertx_version",
            "java_version",
            "warm_up",
            "started_empty",
            "mem_replication_retained",
            "mem_large_values",
            "mem_search_indexes",
            "mem_search_total",
            "search_failed_indexes",
            "loading_indexes",
            "jvm_gc_pause_seconds",
            "jvm_gc_pauses",
            "jvm_heap_committed",
            "jvm_heap_max",
            "jvm_heap_used",
            "maxmemory_effective",
            "process_memory_limit",
            "slowlog_length",
            "slowlog_last_id",
            "slowlog_last_usec");

    /** Fields that Redis 7.0 lacks and Redis 8.8 has. */
    private static final Pattern NEWER =
            Pattern.compile("listener\\d\\..*|(pubsub|watching)_clients|total_(watched|blocking)_keys.*"
                    + "|allocator_muzzy|mem_overhead_db_hashtable_rehashing|expired_subkeys|evicted_scripts|acl_access_denied_.*"
                    + "|client_(query|output)_buffer_limit_disconnections|(instantaneous_)?eventloop_.*|db0\\.subexpiry"
                    + "|expired_(sub)?keys_active|master_(current|total)_sync_attempts|total_disconnect_time_sec"
                    + "|watch|lib-name|lib-ver|tot-net-in|tot-net-out|tot-cmds|search_.*");

    @TempDir
    Path folder;

    /** Starts a server and resets its statistics, because a poll during the load counts as an error. */
    private static Node start(Servers servers, Maker maker, String... config) throws IOException {
        String[] withOneThread = Arrays.copyOf(config, config.length + 1);
        withOneThread[config.length] = "io-threads 1";
        Node node = servers.start(maker, withOneThread);
        try (TestClient client = node.connect()) {
            client.text("CONFIG", "RESETSTAT");
        }
        return node;
    }

    private static void use(TestClient client) throws IOException {
        client.text("DEBUG", "POPULATE", "100000", "key", "100");
        client.text("SET", "session", "x", "EX", "1000");
        client.text("RPUSH", "list", "a", "b", "c");
        client.text("GET", "session");
        client.text("GET", "nothing");
        client.call("INCR", "list");
        client.call("NOSUCHCOMMAND");
        client.text("EVAL", "return redis.call('LLEN', KEYS[1])", "1", "list");
        client.text("CLIENT", "SETNAME", "monitoring");
        client.text("SAVE");
    }

    /** Compares both replies. A field that Redis lacks must be listed as Vedette's own. */
    private static void compare(Map<String, String> redis, Map<String, String> ours) {
        Map<String, String> wrong = new TreeMap<>();
        redis.forEach((name, expected) -> {
            String actual = ours.get(name);
            if (actual == null || !isAlike(name, expected, actual)) {
                wrong.put(name, expected + " there, " + actual + " here");
            }
        });
        ours.forEach((name, actual) -> {
            if (!redis.containsKey(name)
                    && !OURS.contains(name)
                    && !name.startsWith("module.")
                    && !NEWER.matcher(name).matches()) {
                wrong.put(name, "only here");
            }
        });
        assertEquals(Map.of(), wrong);
    }

    private static boolean isAlike(String name, String expected, String actual) {
        if (expected.equals(actual)) {
            return true;
        }
        // Each build names its own commit, whose hexadecimal digits may or may not look like a number.
        if (name.startsWith("redis_git_")) {
            return actual.matches(name.equals("redis_git_dirty") ? "[01]" : "[0-9a-f]{8}");
        }
        if (Kind.of(expected) != Kind.of(actual)) {
            return false;
        }
        if (ONLY_OF_THE_SAME_KIND.matcher(name).matches()) {
            return true;
        }
        return MEASURED.matcher(name).matches() && areOfOneSize(number(expected), number(actual));
    }

    private static boolean areOfOneSize(double a, double b) {
        return Math.max(a, b) <= TIMES_MAX * Math.min(a, b);
    }

    private static double number(String value) {
        String digits = value.replaceAll("[BKMGT%]$", "");
        int power = Math.max(0, "BKMGT".indexOf(value.charAt(value.length() - 1)));
        return Double.parseDouble(digits) * Math.pow(1024, power);
    }

    /** Returns the fields, with compound ones such as {@code db0:keys=1,expires=0} split into their parts. */
    private static Map<String, String> info(TestClient client, String section) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        client.info(section).forEach((name, value) -> {
            if (value.contains("=")) {
                for (String part : value.split(",", -1)) {
                    String[] pair = part.split("=", 2);
                    fields.put(name + "." + pair[0], pair[1]);
                }
            } else {
                fields.put(name, value);
            }
        });
        return fields;
    }

    private static void flatten(String prefix, Reply map, Map<String, String> fields) {
        List<Reply> parts = map.elements();
        for (int i = 0; i < parts.size(); i += 2) {
            String name = prefix + parts.get(i).text();
            switch (parts.get(i + 1)) {
                case Reply.Int(long number) -> fields.put(name, String.valueOf(number));
                case Reply.Double(double number) -> fields.put(name, String.valueOf(number));
                case Reply.Map inner -> flatten(name + ".", inner, fields);
                case Reply other -> fields.put(name, String.valueOf(other));
            }
        }
    }

    private static Map<String, String> memory(TestClient client) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        client.call("HELLO", "3");
        flatten("", client.call("MEMORY", "STATS"), fields);
        client.call("HELLO", "2");
        return fields;
    }

    /** The only client of that type. */
    private static Map<String, String> client(TestClient client, String type) throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String pair : client.text("CLIENT", "LIST", "TYPE", type).strip().split(" ", -1)) {
            fields.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        }
        return fields;
    }

    @Test
    void areThoseOfARedisServer() throws Exception {
        try (Servers servers = new Servers(folder)) {
            Node redis = start(servers, Maker.REDIS);
            Node ours = start(servers, Maker.VEDETTE, "warm-up no");
            try (TestClient there = redis.connect();
                    TestClient here = ours.connect()) {
                use(there);
                use(here);
                compare(info(there, "everything"), info(here, "everything"));
                compare(memory(there), memory(here));
                compare(client(there, "normal"), client(here, "normal"));
            }
        }
    }

    @Test
    void areThoseOfAMasterAndItsReplica() throws Exception {
        try (Servers servers = new Servers(folder)) {
            // A periodic PING would replace the last command of only one of the replicas' master links.
            Node redis = start(servers, Maker.REDIS, "repl-ping-replica-period 3600");
            Node ours = start(servers, Maker.VEDETTE, "warm-up no", "repl-ping-replica-period 3600");
            Node redisReplica = start(servers, Maker.REDIS);
            Node ourReplica = start(servers, Maker.VEDETTE, "warm-up no");
            redisReplica.follow(redis);
            ourReplica.follow(ours);
            redisReplica.awaitUp();
            ourReplica.awaitUp();
            try (TestClient there = redis.connect();
                    TestClient here = ours.connect();
                    TestClient thereBehind = redisReplica.connect();
                    TestClient hereBehind = ourReplica.connect()) {
                use(there);
                use(here);
                redisReplica.awaitSynced(redis);
                ourReplica.awaitSynced(ours);
                for (TestClient master : List.of(there, here)) {
                    Eventually.holds(
                            "the connection that asked for the offset has left",
                            () -> assertEquals("1", info(master, "clients").get("connected_clients")));
                }
                compare(info(there, "everything"), info(here, "everything"));
                for (String section : List.of("replication", "persistence")) {
                    compare(info(thereBehind, section), info(hereBehind, section));
                }
                compare(memory(there), memory(here));
                for (TestClient master : List.of(there, here)) {
                    Eventually.equal(
                            "the replica's last command",
                            "replconf",
                            () -> String.valueOf(client(master, "replica").get("cmd")));
                }
                compare(client(there, "replica"), client(here, "replica"));
                compare(client(thereBehind, "master"), client(hereBehind, "master"));
            }
        }
    }
}
