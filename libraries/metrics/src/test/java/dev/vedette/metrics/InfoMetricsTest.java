package dev.vedette.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.vedette.testkit.PrometheusText;
import org.junit.jupiter.api.Test;

class InfoMetricsTest {

    private static final long NOW_MILLIS = 5_000_000;

    private static PrometheusText metrics(String... lines) {
        return PrometheusText.parse(
                InfoMetrics.text(String.join("\r\n", lines), NOW_MILLIS).toString());
    }

    @Test
    void hasTheExportersNamesAndLabels() {
        PrometheusText master = metrics(
                "# Server",
                "redis_version:7.0.15",
                "uptime_in_seconds:1000",
                "# Memory",
                "used_memory:1048576",
                "# Persistence",
                "rdb_last_bgsave_status:err",
                "# Replication",
                "role:master",
                "# Commandstats",
                "cmdstat_config|get:calls=4,usec=2000000,usec_per_call=500000.00,rejected_calls=1,failed_calls=2",
                "# Latencystats",
                "latency_percentiles_usec_config|get:p50=1.003,p99.9=3.007",
                "# Errorstats",
                "errorstat_WRONGTYPE:count=3",
                "# Keyspace",
                "db3:keys=7,expires=2,avg_ttl=1500");

        assertEquals(1, master.value("redis_up"));
        assertEquals(1, master.value("redis_instance_info", "role", "master", "redis_version", "7.0.15"));
        assertEquals(4000, master.value("redis_start_time_seconds"));
        assertEquals(1048576, master.value("redis_memory_used_bytes"));
        assertEquals(0, master.value("redis_rdb_last_bgsave_status"));
        assertEquals(4, master.value("redis_commands_total", "cmd", "config|get"));
        assertEquals(2, master.value("redis_commands_duration_seconds_total", "cmd", "config|get"));
        assertEquals(3.007, master.value("redis_latency_percentiles_usec", "cmd", "config|get", "quantile", "99.9"));
        assertEquals(4, master.value("redis_latency_percentiles_usec_count", "cmd", "config|get"));
        assertEquals(3, master.value("redis_errors_total", "err", "WRONGTYPE"));
        assertEquals(7, master.value("redis_db_keys", "db", "db3"));
        assertEquals(1.5, master.value("redis_db_avg_ttl_seconds", "db", "db3"));
        assertEquals(0, master.value("redis_db_keys", "db", "db0"), "an empty database counts as 0");
    }

    @Test
    void tellsHowFarReplicasAre() {
        PrometheusText master = metrics(
                "# Replication",
                "role:master",
                "slave0:ip=10.0.0.2,port=6379,state=online,offset=900,lag=1",
                "slave1:ip=10.0.0.3,port=6379,state=wait_bgsave,offset=0,lag=0",
                "master_repl_offset:1000");

        assertEquals(100, master.value("vedette_connected_slave_lag_bytes"), "of the one that is in touch");
        assertEquals(1, master.value("redis_connected_slave_lag_seconds", "slave_ip", "10.0.0.2"));

        PrometheusText replica =
                metrics("# Replication", "role:slave", "master_host:m", "master_port:1", "master_link_status:down");
        assertEquals(0, replica.value("redis_master_link_up", "master_host", "m", "master_port", "1"));
    }

    @Test
    void tellsWhatASentinelSees() {
        PrometheusText sentinel = metrics(
                "# Sentinel",
                "sentinel_masters:1",
                "master0:name=m,status=odown,address=10.0.0.1:6379,slaves=2,sentinels=3",
                "# Masters",
                "master_details0:name=m,address=10.0.0.1:6379,ckquorum=err,message=NOQUORUM 1 usable Sentinels. No,"
                        + "ok_sentinels=1,quorum=2,last_ok_ping_reply=2500");

        assertEquals(0, sentinel.value("redis_sentinel_master_status", "master_status", "odown"));
        assertEquals(3, sentinel.value("redis_sentinel_master_sentinels", "master_name", "m"));
        assertEquals(1, sentinel.value("redis_sentinel_master_ok_sentinels", "master_address", "10.0.0.1:6379"));
        assertEquals(
                0,
                sentinel.value("redis_sentinel_master_ckquorum_status", "message", "NOQUORUM 1 usable Sentinels. No"));
        assertEquals(2.5, sentinel.value("redis_sentinel_master_last_ok_ping_reply_seconds"));
        assertFalse(sentinel.metrics().contains("redis_db_keys"));
    }

    /** Malformed INFO from a node must not make the remaining metrics unreadable for Prometheus. */
    @Test
    void takesWhateverANodeSays() {
        PrometheusText odd = metrics(
                "# Replication",
                "role:ma\"st\\er",
                "used_memory:much",
                "connected_clients:7",
                "evicted_keys:-5",
                "slave0:ip=a,port=1,state=online,offset=1,lag=0",
                "slave1:ip=a,port=1,state=online,offset=2,lag=0",
                "slave2:",
                "cmdstat_:calls=-1",
                "latency_percentiles_usec_get:p101=x,=,p=1",
                "db0:keys");

        assertEquals(1, odd.value("redis_instance_info", "role", "ma\\\"st\\\\er"));
        assertEquals(7, odd.value("redis_connected_clients"));
        assertEquals(2, odd.value("redis_connected_slave_offset_bytes"), "the later of two that are called the same");
        assertFalse(odd.metrics().contains("redis_memory_used_bytes"));
        assertFalse(odd.metrics().contains("redis_evicted_keys_total"));
    }
}
